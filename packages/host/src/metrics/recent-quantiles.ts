import { type Histogram, type LatencySummary, quantileOf } from '@vivarium/engine';

/** Apache's Prometheus provider looks back 10 minutes. This looks back 5 to 10, in two halves. */
const HALF_MS = 5 * 60_000;

/** Copies of a histogram at the start of the previous and the current half; null for its beginning. */
interface Marks {
  readonly previous: Histogram | null;
  readonly current: Histogram;
  readonly sinceMs: number;
}

/**
 * Computes quantiles of the recent values of summaries. Histograms only ever count up, so that a request needs no
 * clock. The window moves when quantiles are asked for, by subtracting an earlier copy.
 */
export class RecentQuantiles {
  private readonly marks = new WeakMap<Histogram, Marks>();

  /** Returns one value for each of `shares`; NaN without recent values. */
  of({ histogram, count, min, max }: LatencySummary, shares: readonly number[], nowMs: number): number[] {
    if (histogram === undefined) return shares.map(() => (count === 1 ? max : Number.NaN));
    let marks = this.marks.get(histogram);
    if (marks === undefined || nowMs - marks.sinceMs >= HALF_MS) {
      marks = { previous: marks?.current ?? null, current: histogram.slice(), sinceMs: nowMs };
      this.marks.set(histogram, marks);
    }
    const { previous } = marks;
    const recent = histogram.map((counted, bucket) => counted - (previous?.[bucket] ?? 0));
    return shares.map((share) => Math.min(Math.max(quantileOf(recent, share), min), max));
  }
}
