import { countIn, emptyHistogram, type Histogram } from './histogram.ts';
import type { LatencySummary } from './view.ts';

/** Count, sum and extremes of one kind of latency in ms, or of sizes in bytes. */
export class LatencyCounter {
  min = 0;
  max = 0;
  count = 0;
  sum = 0;
  private readonly histogram: Histogram | null;

  constructor(hasHistogram = false) {
    this.histogram = hasHistogram ? emptyHistogram() : null;
  }

  add(latencyMs: number): void {
    if (this.count === 0 || latencyMs < this.min) this.min = latencyMs;
    if (latencyMs > this.max) this.max = latencyMs;
    this.count++;
    this.sum += latencyMs;
    if (this.histogram !== null) countIn(this.histogram, latencyMs);
  }

  reset(): void {
    this.min = 0;
    this.max = 0;
    this.count = 0;
    this.sum = 0;
  }

  summary(): LatencySummary {
    const avg = this.count === 0 ? 0 : this.sum / this.count;
    const { min, max, count, sum, histogram } = this;
    return { min, avg, max, count, sum, ...(histogram !== null && { histogram }) };
  }
}
