import type { MemberView, QuorumView } from '@vivarium/engine';
import type { InvariantChecker } from './invariant-checker.ts';

/** Upper limits on a member's queues and connections, which must hold under any load and any faults. */
export interface Limits {
  /** Limit of unanswered requests. Above it, the member makes clients wait. */
  readonly outstanding: number;
  readonly connections: number;
  /** Limit of queued inputs that the member's process has not handled yet. */
  readonly backlog: number;
}

/** Numbers of connections, watches and sessions that a member should hold when no request is pending. */
export interface Guests {
  readonly connections: number;
  readonly watches: number;
  /** Number of sessions in the whole ensemble, not only on this member. */
  readonly sessions: number;
}

type Views = { readonly view: MemberView; readonly quorum: QuorumView | null; readonly backlog: number };

/** Checks during a run that a member's queues and memory stay within their limits (invariant I32). */
export function checkLimits(
  sid: number,
  { view, quorum, backlog }: Views,
  limits: Limits,
  checker: InvariantChecker,
): void {
  checker.looked('I32');
  const held: readonly [string, number, number][] = [
    ['requests', view.outstanding, limits.outstanding],
    ['connections', view.connections, limits.connections],
    ['syncs', quorum?.leading?.pendingSyncs ?? 0, limits.outstanding],
    ['inputs', backlog, limits.backlog],
  ];
  reportAbove(sid, held, checker);
}

/**
 * Checks for leaks (invariant I32). Call it when all requests are answered and no client is active: anything that a
 * member still holds beyond the counts in `guests` would never be released.
 */
export function checkQuiet(
  sid: number,
  { view, quorum, backlog }: Views,
  guests: Guests,
  checker: InvariantChecker,
): void {
  checker.looked('I32');
  const held: readonly [string, number, number][] = [
    ['requests', view.outstanding, 0],
    ['connections', view.connections, guests.connections],
    ['watches', view.watchCount, guests.watches],
    ['sessions', view.globalSessions, guests.sessions],
    ['syncs', quorum?.leading?.pendingSyncs ?? 0, 0],
    ['inputs', backlog, 0],
  ];
  reportAbove(sid, held, checker);
}

function reportAbove(
  sid: number,
  held: readonly [string, number, number][],
  checker: InvariantChecker,
): void {
  for (const [what, count, most] of held) {
    if (count > most) checker.report('I32', `member ${sid} holds ${count} ${what}, but the limit is ${most}`);
  }
}
