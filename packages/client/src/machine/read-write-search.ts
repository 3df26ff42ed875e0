const FIRST_WAIT_MS = 100;
const LONGEST_WAIT_MS = 60_000;

/**
 * Decides when a client of a read-only member asks another member whether it has a quorum. Source: Apache's ClientCnxn.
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
