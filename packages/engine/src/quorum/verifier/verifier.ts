/** Decides whether a set of votes or acknowledgements is a quorum. */
export interface QuorumVerifier {
  /** Server ids whose votes and acknowledgements count. */
  readonly voters: ReadonlySet<number>;
  /** Returns a voter's weight, which is always 1 with majority quorums. A voter with weight 0 can never lead. */
  weight(sid: number): number;
  /** True if these server ids are a quorum. Ignores non-voters. */
  isQuorum(sids: Iterable<number>): boolean;
}
