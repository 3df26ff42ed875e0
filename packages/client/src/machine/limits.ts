export interface MachineLimits {
  /** Session timeout to request; the server limits it to between 2 and 20 times its `tickTime`. */
  readonly sessionTimeoutMs: number;
  /** Accept a member that has no quorum (reads may be stale, writes are refused). */
  readonly acceptReadOnly: boolean;
  /** Longest reply in bytes; a longer one closes the connection. */
  readonly maxReplyBytes: number;
  /**
   * Longest request in bytes. The client rejects a longer one itself, because the server would close the connection
   * without an answer.
   */
  readonly maxRequestBytes: number;
  /** Largest number of requests that are waiting or in flight; more are refused. */
  readonly maxOutstanding: number;
}
