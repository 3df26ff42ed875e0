/** One failure is usual: the elected member may have seen a better vote at the last moment. */
const FAILURES_MIN = 2;
/** How long each election tries to do without such a candidate, ms. It may be the only one that can win. */
const PASSED_OVER_MS = 2000;

/**
 * Remembers the elected leaders to which this member could not connect. A member that cannot lead may have the best
 * vote, and would then win every election. So each election first ignores the votes for such a candidate.
 *
 * That is as safe as an election while the candidate is down: the winner still has the newest history of a quorum.
 */
export class FailedLeaders {
  private readonly failures = new Map<number, number>();

  failed(sid: number): void {
    this.failures.set(sid, (this.failures.get(sid) ?? 0) + 1);
  }

  reached(sid: number): void {
    this.failures.delete(sid);
  }

  clear(): void {
    this.failures.clear();
  }

  /** True if an election that has run for `elapsedMs` ignores this candidate. */
  isPassedOver(sid: number, elapsedMs: number): boolean {
    return elapsedMs < PASSED_OVER_MS && (this.failures.get(sid) ?? 0) >= FAILURES_MIN;
  }
}
