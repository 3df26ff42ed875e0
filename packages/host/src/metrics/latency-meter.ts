import { LatencyCounter } from '@vivarium/engine';

/** Summarizes durations in ms, and counts those over a limit. */
export class LatencyMeter extends LatencyCounter {
  /** Number of durations longer than `limitMs`. */
  exceeded = 0;
  private readonly limitMs: number;

  constructor(limitMs = Number.POSITIVE_INFINITY) {
    super(true);
    this.limitMs = limitMs;
  }

  override add(ms: number): void {
    if (ms > this.limitMs) this.exceeded += 1;
    super.add(ms);
  }
}
