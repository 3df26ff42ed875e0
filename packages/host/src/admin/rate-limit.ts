/** Allows a command once per interval. */
export class CommandRateLimit {
  private readonly intervalMs: number;
  private lastMs = Number.NEGATIVE_INFINITY;

  constructor(intervalMs: number) {
    this.intervalMs = intervalMs;
  }

  allows(): boolean {
    const nowMs = performance.now();
    if (nowMs - this.lastMs < this.intervalMs) return false;
    this.lastMs = nowMs;
    return true;
  }
}
