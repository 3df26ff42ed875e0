import type { Faults, Stage } from './faults.ts';
import type { Period } from './truth.ts';

/** Members that leave their roles within this time of each other look as if a process had closed their links, ms. */
const CLOSING_MS = 2_000;
/** The leader is read every 100 ms. Followers that leave up to this long before it may seem to leave after it, ms. */
const UNREAD_MS = 150;
/** A request to a name that leads nowhere has failed after this time, also if it waited for an earlier one, ms. */
const TIMED_OUT_MS = 12_000;
/** The faults of sight that spare open connections. */
const NAME_FAULTS = ['silent', 'nameFails', 'nameChanged'];

/** The time from a leader's resignation until its name worked again, in which it looked like a stopped container. */
export interface HiddenResignation {
  readonly member: number;
  readonly fromMs: number;
  readonly toMs: number;
}

/**
 * Returns the times at which a leader resigned together with its followers, while only open connections reached it.
 * A counter-example to O22, O3 and O14 is seed 187:
 * 1. From 61.7 s, the name of leader 2 leads nowhere, but our session at it lasts.
 * 2. At 66.3 s it is cut off from its followers. Writes stop, and it goes on answering reads.
 * 3. At 68.8 s all three members close their sessions within 0.1 s. No request reaches member 2 until 81.5 s.
 * 4. In another run, the clients stop writing at 66.3 s, and the leader's container is stopped at 68.8 s.
 * 5. Both runs give the same answers at the same times. In the second, O19 demands the cause "ended", and O7 close bounds.
 *
 * So the checks accept what is true of the second run, and nothing else: the member may be down with the reason `closed`,
 * and the outage may count from the resignation.
 */
export function hiddenResignations(stage: Stage, faults: Faults): HiddenResignation[] {
  return stage.world.hosts.flatMap(({ sid: member }) =>
    roleEnds(stage.truth.periods, member, 'leader').flatMap((fromMs) => {
      const fault = faults.hiding(member, fromMs, fromMs).find(({ name }) => NAME_FAULTS.includes(name));
      return fault !== undefined && haveFollowersLeft(fromMs, member, stage, faults)
        ? [{ member, fromMs, toMs: fault.toMs }]
        : [];
    }),
  );
}

/**
 * Whether every voter that stayed in sight left its leader at about this time, and one of them too late for the leader
 * to answer another read.
 */
function haveFollowersLeft(atMs: number, leader: number, { truth, setUp }: Stage, faults: Faults): boolean {
  const [fromMs, toMs] = [atMs - CLOSING_MS, atMs + TIMED_OUT_MS];
  const lastReadMs = atMs - UNREAD_MS - 2 * setUp.roundTripMs;
  const hasLeft = (id: number, sinceMs: number): boolean =>
    roleEnds(truth.between(sinceMs, atMs + CLOSING_MS), id, 'follower').length > 0;
  const isInSight = (id: number): boolean =>
    faults.hiding(id, fromMs, toMs).length === 0 &&
    truth.between(fromMs, toMs).every(({ members }) => members[id - 1]?.answers);
  const others = setUp.polled.filter((id) => id !== leader && id <= setUp.voters);
  return (
    others.some((id) => hasLeft(id, lastReadMs)) &&
    others.filter(isInSight).every((id) => hasLeft(id, fromMs))
  );
}

/** Returns the times at which a member left this role and began to elect. */
function roleEnds(periods: readonly Period[], id: number, role: 'leader' | 'follower'): number[] {
  return periods
    .filter(
      ({ members }, at) =>
        members[id - 1]?.mode === 'looking' && periods[at - 1]?.members[id - 1]?.mode === role,
    )
    .map(({ fromMs }) => fromMs);
}
