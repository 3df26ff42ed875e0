import type { LaneFigures } from './figures.ts';

/** What the answers of external members have proved so far. Times are by the wall clock, which also counts a sleep. */
export interface Evidence {
  /** The leader of the latest known epoch, if it was seen. */
  readonly leader: number | null;
  /** When the first answer with that epoch was requested, and when it arrived. The election may lie in between. */
  readonly epochAskedMs: number;
  readonly epochSeenMs: number;
  /** When a member last served in that epoch. */
  readonly servedMs: number;
  /** The ensemble could commit at this time or later, so no outage began before it. */
  readonly writableMs: number;
  /** Estimate of when the leader stopped answering; null while it answers. */
  readonly leaderSilentMs: number | null;
  /** Highest zxid that a member has shown. */
  readonly zxid: number;
  /** Time after which that zxid was committed, but perhaps only by the next leader. A further one rules that out. */
  readonly roseAfterMs?: number;
  /** The latest time in which the zxid was seen to rise at nearly every reading. */
  readonly flow?: { readonly sinceMs: number; readonly untilMs: number };
  readonly members: Readonly<Record<number, MemberEvidence>>;
  /** Null unless a write outage lasts. */
  readonly outage: OutageEvidence | null;
  readonly silence?: Silence;
}

/** A time in which voters are silent without which nothing can be committed, while the others still serve. */
export interface Silence {
  readonly members: readonly number[];
  readonly sinceMs: number;
  /** Whether writes were steady until then. */
  readonly wasFlowing: boolean;
  /** When a commit after its start was first seen. */
  readonly roseMs: number | null;
}

export type MemberEvidence =
  /** The member refused the connection, or said that it does not serve. */
  | { readonly isServing: false; readonly askedMs: number }
  | {
      readonly isServing: true;
      readonly askedMs: number;
      /** Time of the first answer in this role. */
      readonly sinceMs: number;
      /** Its figures for the election that gave it this role. */
      readonly figures?: LaneFigures;
    };

export interface OutageEvidence {
  /** The outage began between these two times. */
  readonly earliestMs: number;
  readonly latestMs: number;
  /** Set if no write was committed after this earlier time, when steady writes ceased or the leader fell silent. */
  readonly stalledMs?: number;
  /** It lasted at least until this time. */
  readonly provenMs: number;
}
