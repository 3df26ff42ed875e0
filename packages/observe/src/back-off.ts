const FIRST_MS = 30_000;
const LONGEST_MS = 600_000;

/** The pause of a data source that has fallen behind. It doubles each time, until the source has kept up for long. */
export class BackOff {
  private pauseMs = 0;
  private forgottenAtMs = Number.NEGATIVE_INFINITY;

  /** Records that the source fell behind at `nowMs`, and returns how long it must pause, ms. */
  next(nowMs: number): number {
    this.pauseMs = nowMs >= this.forgottenAtMs ? FIRST_MS : Math.min(2 * this.pauseMs, LONGEST_MS);
    this.forgottenAtMs = nowMs + this.pauseMs + 2 * LONGEST_MS;
    return this.pauseMs;
  }
}
