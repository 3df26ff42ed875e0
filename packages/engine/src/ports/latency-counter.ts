import type { LatencySummary } from './view.ts';

/** Count, sum and extremes of one kind of latency in ms, or of sizes in bytes. */
export class LatencyCounter {
  min = 0;
  max = 0;
  count = 0;
  sum = 0;

  add(latencyMs: number): void {
    if (this.count === 0 || latencyMs < this.min) this.min = latencyMs;
    if (latencyMs > this.max) this.max = latencyMs;
    this.count++;
    this.sum += latencyMs;
  }

  reset(): void {
    this.min = 0;
    this.max = 0;
    this.count = 0;
    this.sum = 0;
  }

  summary(): LatencySummary {
    const avg = this.count === 0 ? 0 : this.sum / this.count;
    return { min: this.min, avg, max: this.max, count: this.count, sum: this.sum };
  }
}
