import type { Mode } from './event.ts';

/**
 * When a member was asked, and since when it has said the same. Times are by the wall clock. Its first result counts
 * from 0, so that a single round, as `vivarium status` takes it, is judged like a state that has lasted.
 */
export interface Contact {
  readonly said: Mode | 'nothing';
  readonly sinceMs: number;
  /** Since when it has answered in any mode, or since when it has not. */
  readonly steadyMs: number;
  readonly askedMs: number;
  /** Set if its port was closed at some time since its last answer. */
  readonly wasClosed?: true;
  /** Whether each request since its last answer was dropped at once, as by the proxy of a container that stops. */
  readonly isDropping?: boolean;
  /** When its port was first found closed, if it had stopped answering in another way before. */
  readonly closedMs?: number;
  /** When the latest request was sent that its own port refused, also if it has answered since. */
  readonly refusedMs?: number | undefined;
  /** Set if it does not answer, and its last answer was that it leads. */
  readonly wasLeader?: true;
  /** Set if our connection was closed while it led, and it has not served since: its last sign of life before that. */
  readonly ledUntilMs?: number | undefined;
  /**
   * Set while it shows the same zxid although another member has shown the later `aheadZxid`, and until it has caught up
   * after that: the first and the last such reading.
   */
  readonly still?:
    | {
        readonly zxid: number;
        readonly aheadZxid: number;
        readonly sinceMs: number;
        readonly untilMs: number;
      }
    | undefined;
  /** When its last status with a zxid was requested. */
  readonly statusMs?: number;
  /** The latest time in which it left our requests waiting, and then answered them. */
  readonly pause?: { readonly fromMs: number; readonly toMs: number } | undefined;
  /** When its metrics were read. */
  readonly countedMs?: number;
  /** The latest break of our session at this member, which happened between `afterMs` and `seenMs`. */
  readonly broken?: { readonly afterMs: number; readonly sinceMs: number; readonly seenMs: number };
}

/** The latest round of requests to external members. What they answered is in their `MemberView`s. */
export interface Round {
  readonly contacts: Readonly<Record<number, Contact>>;
  /** When the epoch was seen to rise; 0 if it has not. */
  readonly epochRoseMs: number;
  readonly lostLeader?: LostLeader;
}

/** A leader that has stopped leading or answering. Its followers may not notice that before `untilMs`. */
export interface LostLeader {
  readonly untilMs: number;
  /** The members that have neither left it nor outlasted that time. */
  readonly followers: readonly number[];
}

export const NO_ROUND: Round = { contacts: {}, epochRoseMs: 0 };
