import type { SimPrng } from '../prng/prng.ts';

/**
 * Number of operations after which a register (a test znode) is replaced by a new one. The limit keeps the
 * linearizability search small.
 */
const REGISTER_OPERATIONS_MAX = 120;

/** Paths that the clients use. There are few of them, so that clients collide. */
export class Keys {
  private readonly registers: { path: string; uses: number }[] = [];
  private readonly prng: SimPrng;
  private made = 0;

  constructor(prng: SimPrng, count: number) {
    this.prng = prng;
    for (let i = 0; i < count; i++) this.registers.push({ path: this.newPath(), uses: 0 });
  }

  /**
   * Returns the path of a test znode that is created, written, read and deleted independently of all others, so that
   * its history can be checked as that of a single register.
   */
  register(): string {
    const at = this.prng.below(this.registers.length);
    const register = this.registers[at] as { path: string; uses: number };
    if (++register.uses > REGISTER_OPERATIONS_MAX) {
      this.registers[at] = { path: this.newPath(), uses: 1 };
    }
    return register.path;
  }

  private newPath(): string {
    return `/r${this.made++}`;
  }
}

export const PARENTS = ['/q', '/e', '/t'] as const;
