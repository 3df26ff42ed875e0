const BUCKETS = 400;
/** Ratio between the widths of adjacent buckets. It determines the precision of a percentile. */
const GROWTH = 1.05;
const SMALLEST_US = 1;
const LOG_GROWTH = Math.log(GROWTH);

/** Counts latencies from 1 microsecond up, each bucket 5 % wider than the last. Cheap enough to record every reply. */
export class Histogram {
  readonly counts: Float64Array;

  constructor(counts: ArrayLike<number> = new Float64Array(BUCKETS)) {
    this.counts = Float64Array.from(counts);
  }

  note(ms: number): void {
    const us = Math.max(ms * 1000, SMALLEST_US);
    const at = Math.min(Math.ceil(Math.log(us / SMALLEST_US) / LOG_GROWTH), BUCKETS - 1);
    this.counts[at] = (this.counts[at] as number) + 1;
  }

  add(other: Histogram): void {
    for (let at = 0; at < BUCKETS; at++) {
      this.counts[at] = (this.counts[at] as number) + (other.counts[at] as number);
    }
  }

  /** Returns a quantile (0 to 1) of the recorded latencies, in ms. Returns NaN if nothing was recorded. */
  quantileMs(quantile: number): number {
    const total = this.counts.reduce((sum, count) => sum + count, 0);
    let seen = 0;
    for (let at = 0; at < BUCKETS; at++) {
      seen += this.counts[at] as number;
      if (total > 0 && seen >= total * quantile) return (SMALLEST_US * GROWTH ** at) / 1000;
    }
    return Number.NaN;
  }
}
