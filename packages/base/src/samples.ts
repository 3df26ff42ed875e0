export interface TimedSample<T> {
  readonly atMs: number;
  readonly value: T;
}

/** The samples that a series keeps. The latest one is always among them. */
export interface SampleRetention {
  /** Maximum number of samples. */
  readonly maxSamples?: number;
  /** Time that the samples cover, ms. Only one sample is this old or older. */
  readonly windowMs?: number;
  /** Least time between two samples before the latest, ms. */
  readonly apartMs?: number;
}

/** Keeps a series of samples for each key, oldest first, from which rates are computed. */
export class Samples<T> {
  readonly #keeping: SampleRetention;
  readonly #series = new Map<string, readonly TimedSample<T>[]>();

  constructor(keeping: SampleRetention) {
    this.#keeping = keeping;
  }

  get series(): ReadonlyMap<string, readonly TimedSample<T>[]> {
    return this.#series;
  }

  of(key = ''): readonly TimedSample<T>[] {
    return this.#series.get(key) ?? [];
  }

  /** Adds a sample in place of any that are not older, as after the clock was set back. Returns the series. */
  add(sample: TimedSample<T>, key = ''): readonly TimedSample<T>[] {
    const { maxSamples = Infinity, windowMs = Infinity, apartMs = 0 } = this.#keeping;
    const series = this.of(key).filter(({ atMs }) => atMs < sample.atMs);
    const [before, last] = series.slice(-2);
    if (before !== undefined && last !== undefined && last.atMs - before.atMs < apartMs) series.pop();
    series.push(sample);
    const outdated = series.findLastIndex(({ atMs }) => sample.atMs - atMs >= windowMs);
    series.splice(0, Math.max(outdated, series.length - maxSamples));
    this.#series.set(key, series);
    return series;
  }

  forget(key = ''): void {
    this.#series.delete(key);
  }
}
