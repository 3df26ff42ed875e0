import { Prng as Uniform } from '@vivarium/engine';

/** The engine's random number generator, with more methods for simulations. Probabilities are ratios of integers. */
export class SimPrng extends Uniform {
  /** Returns an integer from 0 to `limit` - 1; `limit` may be up to 2^32. */
  override below(limit: number): number {
    // Scale instead of using modulo, which would favour small numbers. The probability of each result is off by less
    // than 2^-32.
    return Math.floor((this.next() * limit) / 0x100000000);
  }

  /** Returns an integer from `least` to `most`, inclusive. */
  between(least: number, most: number): number {
    return least + this.below(most - least + 1);
  }

  /** Returns true with a probability of `numerator` / `denominator`. */
  chance(numerator: number, denominator: number): boolean {
    return this.below(denominator) < numerator;
  }

  pick<T>(items: readonly T[]): T {
    if (items.length === 0) throw new Error('nothing to pick from');
    return items[this.below(items.length)] as T;
  }

  /** Returns a key with a probability proportional to its weight. */
  weighted<K extends string>(weights: Readonly<Record<K, number>>): K {
    const entries = Object.entries(weights) as [K, number][];
    let left = this.below(entries.reduce((sum, [, weight]) => sum + weight, 0));
    for (const [key, weight] of entries) {
      if (left < weight) return key;
      left -= weight;
    }
    throw new Error('all weights are 0');
  }

  shuffled<T>(items: readonly T[]): T[] {
    const all = [...items];
    for (let i = all.length - 1; i > 0; i--) {
      const j = this.below(i + 1);
      [all[i], all[j]] = [all[j] as T, all[i] as T];
    }
    return all;
  }

  /**
   * Returns a separate generator, so that drawing more numbers in one part of a run does not affect the
   * others.
   */
  fork(): SimPrng {
    return new SimPrng(this.next());
  }
}
