/** A member counts as slow if it needs this much longer than at its best, ms. */
const SLOW_MS = 10;
/** Latency must stay high for this long, so that one pause of the member does not count, ms. */
const PERIOD_MS = 100;
/** The best latency is forgotten after one to two such times, because a link can change, ms. */
const BEST_TTL_MS = 300_000;
const REST_MAX_MS = 1_000;

/**
 * Judges the latency of one connection. The lowest latency that it has seen counts as the delay of the link, so only a
 * rise above that counts against the member.
 */
export class Pace {
  /** Whether a probe must show if the member is slow. Large replies and the reader's own queue delay reads too. */
  isInDoubt = false;
  /** Whether the last probe found the member slow. */
  isSlow = false;
  private bestMs = Infinity;
  private earlierBestMs = Infinity;
  private bestSinceMs = -Infinity;
  private periodBestMs = Infinity;
  private periodSinceMs = -Infinity;

  /** Notes how long a read took. */
  sample(tookMs: number, nowMs: number): void {
    if (nowMs - this.bestSinceMs > BEST_TTL_MS) {
      this.earlierBestMs = this.bestMs;
      this.bestMs = Infinity;
      this.bestSinceMs = nowMs;
    }
    this.bestMs = Math.min(this.bestMs, tookMs);
    this.periodBestMs = Math.min(this.periodBestMs, tookMs);
    if (nowMs - this.periodSinceMs < PERIOD_MS) return;
    this.isInDoubt = this.isSlow || this.excessOf(this.periodBestMs) > 0;
    this.periodBestMs = Infinity;
    this.periodSinceMs = nowMs;
  }

  /** Notes how long a small request took with no other in flight. Returns how long the reader must rest, ms. */
  probed(tookMs: number): number {
    const excessMs = this.excessOf(tookMs);
    this.isSlow = excessMs > 0;
    this.isInDoubt = this.isSlow;
    return Math.min(2 * excessMs, REST_MAX_MS);
  }

  /** Returns the time beyond the link's delay; 0 if that is tolerable. A long link also varies more. */
  private excessOf(tookMs: number): number {
    const linkMs = Math.min(this.bestMs, this.earlierBestMs);
    const excessMs = tookMs - linkMs;
    return excessMs > Math.max(SLOW_MS, linkMs / 2) ? excessMs : 0;
  }
}
