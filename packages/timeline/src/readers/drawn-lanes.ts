import { isVoter, Quorum, type Seat } from '../model/quorum.ts';
import type { DrawnState } from './drawn-state.ts';

export type WriteState = 'writable' | 'blocked' | 'unknown';

/** A state that holds until the next change. */
export interface LaneChange<State> {
  readonly tMs: number;
  readonly state: State;
}

export interface MemberLane {
  readonly id: number;
  readonly changes: readonly LaneChange<DrawnState>[];
}

/** The lanes of the page Failover. Each begins with a change at `BEFORE`. */
export interface DrawnLanes {
  readonly members: readonly MemberLane[];
  readonly writes: readonly LaneChange<WriteState>[];
}

export const BEFORE = Number.NEGATIVE_INFINITY;

export function stateAt<State>(changes: readonly LaneChange<State>[], tMs: number): State | 'unknown' {
  return changes.findLast((change) => change.tMs <= tMs)?.state ?? 'unknown';
}

/** Returns what the members' states say about writes. They work only while a quorum can be serving under a leader. */
export function possibleWrites(
  lanes: readonly MemberLane[],
  seats: readonly Seat[],
): LaneChange<WriteState>[] {
  const times = [...new Set(lanes.flatMap(({ changes }) => changes.map(({ tMs }) => tMs)))];
  const isAlone =
    lanes.length === 1 && lanes[0]?.changes.some(({ state }) => state === 'standalone') === true;
  let before: ReadonlyMap<number, DrawnState> = new Map();
  // The member that led last. If another becomes a follower while this one is seen not to lead, an unseen member leads.
  let lastLeader: number | undefined;
  const writes = times.sort(byTime).map((tMs): LaneChange<WriteState> => {
    const now = new Map(lanes.map(({ id, changes }) => [id, stateAt(changes, tMs)]));
    const leader = lanes.find(({ id }) => now.get(id) === 'leader')?.id;
    const hasJoined = lanes.some(({ id }) => now.get(id) === 'follower' && before.get(id) !== 'follower');
    lastLeader = leader ?? (hasJoined && now.get(lastLeader ?? 0) !== 'silent' ? undefined : lastLeader);
    before = now;
    return { tMs, state: isAlone ? standaloneState(now) : writeState(now, seats, lastLeader) };
  });
  return withoutRepeats(writes);
}

/** No other server can write in place of a standalone one. */
function standaloneState(states: ReadonlyMap<number, DrawnState>): WriteState {
  const [state = 'unknown'] = states.values();
  if (state === 'standalone' || state === 'leader' || state === 'follower') return 'writable';
  return state === 'unknown' || state === 'unreachable' || state === 'silent' ? 'unknown' : 'blocked';
}

function writeState(
  states: ReadonlyMap<number, DrawnState>,
  seats: readonly Seat[],
  lastLeader: number | undefined,
): WriteState {
  const are = (...wanted: DrawnState[]): Seat[] =>
    seats.filter((seat) => isVoter(seat) && wanted.includes(states.get(seat.id) ?? 'unknown'));
  const quorum = new Quorum(seats);
  const serving = are('leader', 'follower');
  const unseen = are('unknown', 'unreachable');
  // Without a configuration, the addresses may be only some of the members. Standalone servers each accept writes.
  const isPart = states.size === 1 || (serving.length > 0 && seats.every(({ role }) => role === null));
  if (!quorum.holds([...serving, ...unseen, ...are('silent')]))
    return isPart || are('standalone').length > 1 ? 'unknown' : 'blocked';
  if (!quorum.holds([...serving, ...unseen]) || are('leader').length > 1) return 'unknown';
  if (are('leader').length === 1) return 'writable';
  // Followers and observers prove a leader, unless they may not have noticed its loss yet.
  const isLed = [...states.values()].some((state) => state === 'follower' || state === 'observer');
  if (lastLeader === undefined) return isLed && are('silent').length === 0 ? 'writable' : 'unknown';
  return unseen.length > 0 || states.get(lastLeader) === 'silent' ? 'unknown' : 'blocked';
}

/** Subtraction would fail for two infinite times. */
export const byTime = (a: number, b: number): number => (a < b ? -1 : a > b ? 1 : 0);

export function withoutRepeats<State>(changes: readonly LaneChange<State>[]): LaneChange<State>[] {
  return changes.filter(({ state }, at) => state !== changes[at - 1]?.state);
}
