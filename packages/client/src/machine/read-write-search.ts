const FIRST_WAIT_MS = 100;
const LONGEST_WAIT_MS = 60_000;

/**
 * Schedules the search for a read-write member. While a client is connected to a read-only member, it periodically asks
 * other members whether they have a quorum. Source: Apache's ClientCnxn.
 */
export class ReadWriteSearch {
  private nextAtMs = Infinity;
  private waitMs = FIRST_WAIT_MS;

  /** Restarts the search for a member with a quorum, resetting the back-off to its shortest delay. */
  begin(nowMs: number): void {
    this.waitMs = FIRST_WAIT_MS;
    this.nextAtMs = nowMs + this.waitMs;
  }

  /** Returns true when it is time to probe another member, and doubles the next wait. */
  isDue(nowMs: number): boolean {
    if (nowMs < this.nextAtMs) return false;
    this.waitMs = Math.min(this.waitMs * 2, LONGEST_WAIT_MS);
    this.nextAtMs = nowMs + this.waitMs;
    return true;
  }
}
