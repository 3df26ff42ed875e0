import type { Membership } from '../membership.ts';
import { verifierOf } from '../membership.ts';
import type { LearnerHandler } from './learner-handler.ts';

/** Returns the followers that are in sync and are voters in the given configuration. */
function votersAmong(handlers: Iterable<LearnerHandler>, { members }: Membership): LearnerHandler[] {
  return [...handlers].filter(
    (each) => each.phase === 'active' && each.acknowledges && members.get(each.sid)?.role === 'participant',
  );
}

/**
 * Returns the leader for the configuration `next`: the current leader if it is a voter in `next`, otherwise the voter
 * with the highest acknowledged zxid. Source: Apache's Leader.getDesignatedLeader.
 */
export function successorIn(next: Membership, leader: number, handlers: Iterable<LearnerHandler>): number {
  if (next.members.get(leader)?.role === 'participant') return leader;
  const [first, ...others] = votersAmong(handlers, next);
  if (first === undefined) return leader;
  return others.reduce((best, each) => (each.ackedZxid > best.ackedZxid ? each : best), first).sid;
}

/**
 * Sets `isLeaving` on followers that lose their vote in `next`, and clears it on those that regain it. Leaving
 * followers may disconnect soon, so a later reconfiguration must not count them towards its quorum.
 */
export function noteLeaving(
  handlers: Iterable<LearnerHandler>,
  before: ReadonlySet<number>,
  next: Membership,
): void {
  const { voters } = verifierOf(next);
  for (const each of handlers)
    each.isLeaving = !voters.has(each.sid) && (each.isLeaving || before.has(each.sid));
}

/** True if a quorum of a new configuration is connected and in sync. */
export function isInSync(next: Membership, leader: number, handlers: Iterable<LearnerHandler>): boolean {
  return verifierOf(next).isQuorum([leader, ...votersAmong(handlers, next).map(({ sid }) => sid)]);
}
