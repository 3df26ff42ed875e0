import type { Judged } from '../model/condition.ts';
import type { Seat } from '../model/quorum.ts';
import {
  BEFORE,
  byTime,
  type DrawnLanes,
  type LaneChange,
  type MemberLane,
  possibleWrites,
  stateAt,
  type WriteState,
  withoutRepeats,
} from './drawn-lanes.ts';
import { countedState, drawnState, type StateFacts } from './drawn-state.ts';
import { withLeaderEnds } from './leader-end.ts';
import { withMissedElections } from './missed-elections.ts';
import { type LaneRecord, measuredWrites } from './recorded-lanes.ts';

type ChangingSeat = Seat &
  Partial<Judged> & { readonly changes?: readonly (StateFacts & { readonly sinceMs: number })[] };

/** Returns the lanes of the members' latest changes, by the wall clock. Outages are drawn as `records` measured them. */
export function liveLanes(
  seats: readonly ChangingSeat[],
  records: readonly LaneRecord['summary'][] = [],
): DrawnLanes {
  const lanesBy = (draw: typeof drawnState): MemberLane[] =>
    seats.map((seat) => ({
      id: seat.id,
      changes: [
        { tMs: BEFORE, state: 'unknown' },
        ...(seat.changes ?? []).map((each) => ({ tMs: each.sinceMs, state: draw(each) })),
        ...replacementOf(seat, seats),
      ],
    }));
  const counted = lanesBy(countedState);
  const writes = records.reduce(withMeasured, withoutUnproven(possibleWrites(counted, seats), counted));
  const { members } = withLeaderEnds({ members: lanesBy(drawnState), writes }, records);
  return { members: withMissedElections(members), writes };
}

/**
 * The times of changes are estimates, so one follower can seem to stop before another serves. A leader that has kept its
 * role may have had a quorum all along. Only a pause, which is not polled, stops writes without its noticing.
 */
function withoutUnproven(
  writes: readonly LaneChange<WriteState>[],
  lanes: readonly MemberLane[],
): LaneChange<WriteState>[] {
  return withoutRepeats(
    writes.map((change, at): LaneChange<WriteState> => {
      const next = writes[at + 1];
      if (change.state !== 'blocked' || next?.state !== 'writable') return change;
      const during = lanes.map(({ changes }) => [
        stateAt(changes, change.tMs),
        ...changes.filter(({ tMs }) => tMs > change.tMs && tMs <= next.tMs).map(({ state }) => state),
      ]);
      const isLed = during.some((states) => states.every((state) => state === 'leader'));
      return isLed && !during.flat().includes('paused') ? { ...change, state: 'unknown' } : change;
    }),
  );
}

/** A former leader keeps its mode until it answers or fails to, and must not be drawn beside its successor meanwhile. */
function replacementOf(seat: ChangingSeat, seats: readonly ChangingSeat[]): LaneChange<'unknown'>[] {
  const last = seat.changes?.at(-1);
  if (last?.mode !== 'leader' || (seat.condition?.reason ?? 'answers') === 'answers') return [];
  const successor = seats
    .flatMap(({ changes = [] }) => changes)
    .find((each) => drawnState(each) === 'leader' && each.sinceMs > last.sinceMs);
  return successor === undefined ? [] : [{ tMs: successor.sinceMs, state: 'unknown' }];
}

function withMeasured(
  writes: LaneChange<WriteState>[],
  summary: LaneRecord['summary'],
): LaneChange<WriteState>[] {
  const outage = (measuredWrites({ summary, lanes: [], marks: [] }) ?? [])
    .slice(1)
    .map(({ tMs, state }) => ({ tMs: summary.startedAtMs + tMs, state }));
  const [end, start] = [outage.pop(), outage[0]];
  if (start === undefined || end === undefined) return writes;
  const within = writes.filter(({ tMs }) => tMs > start.tMs && tMs < end.tMs);
  const times = [...outage, ...within].map(({ tMs }) => tMs).sort(byTime);
  // The members' states can rule out writes at a time that the measurement leaves open.
  const during = times.map((tMs): LaneChange<WriteState> => {
    const limit = stateAt(writes, tMs);
    return { tMs, state: limit === 'blocked' ? limit : stateAt(outage, tMs) };
  });
  const after = { tMs: end.tMs, state: stateAt(writes, end.tMs) };
  return withoutRepeats([
    ...writes.filter(({ tMs }) => tMs < start.tMs),
    ...during,
    after,
    ...writes.filter(({ tMs }) => tMs > end.tMs),
  ]);
}
