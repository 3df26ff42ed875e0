import type { LatencySummary } from '@vivarium/engine';

/** Tracks the count, sum, minimum, maximum and average of durations, in ms. */
export class LatencyMeter {
  /** Number of durations longer than `limitMs`. */
  exceeded = 0;
  private readonly limitMs: number;
  private count = 0;
  private sum = 0;
  private min = 0;
  private max = 0;

  constructor(limitMs = Number.POSITIVE_INFINITY) {
    this.limitMs = limitMs;
  }

  add(ms: number): void {
    if (ms > this.limitMs) this.exceeded += 1;
    this.min = this.count === 0 ? ms : Math.min(this.min, ms);
    this.max = Math.max(this.max, ms);
    this.count += 1;
    this.sum += ms;
  }

  summary(): LatencySummary {
    const { min, max, count, sum } = this;
    return { min, max, count, sum, avg: count === 0 ? 0 : sum / count };
  }
}
