import type { EnsembleView, FailoverView, MemberView } from '@vivarium/contract';
import { diagramNames } from '../../shared/short-names.ts';
import {
  type Change,
  type MemberState,
  memberChanges,
  stateAt,
  type WriteState,
  writeChanges,
} from './states.ts';
import { ELECTION, type TimeAxis } from './time-axis.ts';
import type { Sighting } from './use-trace.ts';

/** How far the live part of a lane reaches back, ms: beside an election, and if it has the whole lane. */
const WINDOW_MS = { beside: 30_000, alone: 120_000 };
/** Where the live part begins beside an election, as a share of the lane. */
const LIVE_FROM = 0.8;
/** Where the present is. The rest of the lane makes a state visible as soon as it begins. */
const NOW = 0.985;

/** A stretch of a lane. It ends where the next one begins. */
export interface Band<State> {
  readonly state: State;
  /** From 0 to 1. */
  readonly from: number;
}

export interface Lane {
  readonly id: number;
  readonly name: string;
  /** Undefined if the member has left the ensemble. */
  readonly member: MemberView | undefined;
  /** The state at the position of the replay, or else the latest one. */
  readonly state: MemberState;
  readonly bands: readonly Band<MemberState>[];
}

/** The part of the lanes that runs up to the present. Times are by the server's clock. */
interface LivePart {
  readonly sinceMs: number;
  readonly nowMs: number;
  readonly placeOf: (atMs: number) => number;
}

export interface Chart {
  readonly lanes: readonly Lane[];
  readonly writes: readonly Band<WriteState>[];
  readonly writeState: WriteState;
  readonly live: LivePart | null;
}

export interface ChartInput {
  readonly ensemble: EnsembleView;
  readonly view: FailoverView | undefined;
  readonly axis: TimeAxis;
  readonly showsPhases: boolean;
}

/** Returns the lanes of a recorded election, with the states at `tMs`. */
export function recordedChart(input: ChartInput, tMs = Number.POSITIVE_INFINITY): Chart {
  const { ensemble, view, axis } = input;
  if (view === undefined) return { lanes: [], writes: [], writeState: 'unknown', live: null };
  const placed = <State>(changes: readonly Change<State>[]): Band<State>[] =>
    changes.map((change) => ({ state: change.state, from: axis.placeOf(change.tMs) }));
  const names = diagramNames(view.lanes.map(({ name }) => name));
  const lanes = view.lanes.map((lane, at): Lane => {
    const changes = memberChanges(view, lane).map((each) => ({ ...each, state: shown(each.state, input) }));
    return {
      id: lane.member,
      name: names[at] ?? lane.name,
      member: ensemble.members.find(({ name }) => name === lane.name),
      state: stateAt(changes, tMs),
      bands: joined(placed(changes)),
    };
  });
  const writes = writeChanges(view);
  return { lanes, writes: joined(placed(writes)), writeState: stateAt(writes, tMs), live: null };
}

/** Returns the lanes of the present members: the latest election, if there is one, and what the page has seen since. */
export function liveChart(input: ChartInput, trace: readonly Sighting[], clockMs: number): Chart {
  const { ensemble, view } = input;
  const since = view === undefined ? trace : trace.filter(({ after }) => after === view.summary.id);
  const isRunning = view?.summary.state === 'running';
  const seen = isRunning || since.length === 0 ? trace.slice(-1) : since;
  const live = livePart(
    seen,
    view === undefined ? 0 : isRunning ? ELECTION.toWhileRunning : LIVE_FROM,
    clockMs,
  );
  const continued = <State>(before: readonly Band<State>[], read: (each: Sighting) => State): Band<State>[] =>
    joined([...before, ...seen.map((each) => ({ state: read(each), from: live.placeOf(each.atMs) }))]);
  const recorded = recordedChart(input);
  const names = diagramNames(ensemble.members.map(({ name }) => name));
  const lanes = ensemble.members.map((member, at): Lane => {
    const { id, name } = member;
    const before = recorded.lanes.find((lane) => lane.member === member)?.bands ?? [
      { state: 'unknown', from: 0 },
    ];
    const bands = continued(before, ({ members }) => shown(members[id] ?? 'unknown', input));
    return { id, name: names[at] ?? name, member, state: seen.at(-1)?.members[id] ?? 'unknown', bands };
  });
  // Voters that are not observed may be serving. Only a later epoch will prove this outage.
  const isUnproven = isRunning && 'isPartial' in ensemble.standing.verdict;
  const known = recorded.writes.map(
    (band): Band<WriteState> =>
      isUnproven && band.state === 'blocked' ? { ...band, state: 'unknown' } : band,
  );
  const writes = continued(known, (each) => each.writes);
  return { lanes, writes, writeState: seen.at(-1)?.writes ?? 'unknown', live };
}

function livePart(seen: readonly Sighting[], from: number, clockMs: number): LivePart {
  const nowMs = Math.max(clockMs, seen.at(-1)?.atMs ?? 0);
  const sinceMs = Math.max(seen[0]?.atMs ?? 0, nowMs - WINDOW_MS[from === 0 ? 'alone' : 'beside']);
  const placeOf = (atMs: number): number =>
    from + ((NOW - from) * Math.max(0, atMs - sinceMs)) / Math.max(1, nowMs - sinceMs);
  return { sinceMs, nowMs, placeOf };
}

function shown(state: MemberState, { ensemble, showsPhases }: ChartInput): MemberState {
  // From outside, a member that was stopped is known only not to answer.
  if (state === 'down' && !ensemble.embedded) return 'unreachable';
  return !showsPhases && (state === 'discovery' || state === 'syncing') ? 'looking' : state;
}

/** Drops bands without width, and joins neighbours of one state. */
function joined<State>(bands: readonly Band<State>[]): Band<State>[] {
  return bands
    .filter(({ from }, at) => from < (bands[at + 1]?.from ?? 1))
    .filter(({ state }, at, wide) => state !== wide[at - 1]?.state);
}

export const percent = (place: number): string => `${(100 * place).toFixed(2)}%`;
