import { diagramNames } from '@vivarium/base';
import type {
  EnsembleView,
  FailoverSummary,
  FailoverView,
  MemberView,
  StandingView,
} from '@vivarium/contract';
import {
  BLIP_MS,
  clientCountOf,
  type DrawnLanes,
  type DrawnState,
  drawnState,
  hasQuorum,
  isPartlySeen,
  type LaneChange,
  liveLanes,
  recordedLanes,
  STRAGGLERS_MS,
  stateAt,
  type WriteState,
  withoutRepeats,
} from '@vivarium/timeline';
import { isTotalLow } from '../../shared/failover/client-counts.ts';
import { glyphOf, ROLES } from '../../shared/member/appearance.ts';
import { isMinority } from '../../shared/member/verdict.ts';
import { type ClientCounts, totalCounts, zeroWhileSilent } from './client-total.ts';
import { type LiveAxis, liveAxis } from './live-axis.ts';
import { pastLanes } from './past-lanes.ts';
import type { TimeAxis } from './time-axis.ts';

/** How far the live lanes reach back, ms. */
const WINDOW_MS = 300_000;

/** A stretch of a lane. It ends where the next one begins. */
export interface ChartBand<State> {
  readonly state: State;
  /** From 0 to 1. */
  readonly from: number;
  /** In the live lanes: its length once it has ended, unless it began before them. */
  readonly forMs?: number | undefined;
  /** In the lane of writes: the record that has measured this outage. */
  readonly record?: FailoverSummary | undefined;
}

export interface ChartLane {
  readonly id: number;
  readonly name: string;
  /** Undefined if the member has left the ensemble, and for a former address. */
  readonly member: MemberView | undefined;
  /** The state at the position of the replay, or else the latest one. */
  readonly state: DrawnState;
  readonly bands: readonly ChartBand<DrawnState>[];
  /** Its clients at the start of a record, and at the same moment as `state`. Null is unknown. */
  readonly clientsBefore?: number | null;
  readonly clientCount: number | null;
  readonly isRemoved?: boolean;
}

/** The clients of all members together. */
export interface TotalLane {
  readonly counts: readonly ChartBand<number | null>[];
  /** The total at the position of the replay, or else the latest one. */
  readonly count: number | null;
  /** The level before the outage; null in the live lanes unless clients are being observed after one. */
  readonly before: number | null;
  readonly isLow: boolean;
}

export interface FailoverChartData {
  readonly lanes: readonly ChartLane[];
  /** Null for a record without counts. */
  readonly total: TotalLane | null;
  readonly writes: readonly ChartBand<WriteState>[];
  readonly writeState: WriteState;
  readonly live: LiveAxis | null;
}

export interface ChartInput {
  readonly ensemble: EnsembleView;
  readonly view: FailoverView | undefined;
  readonly axis: TimeAxis;
  readonly showsPhases: boolean;
}

/** Returns the lanes of a recorded election, with the states at `tMs`. */
export function recordedChart(input: ChartInput, tMs = Number.POSITIVE_INFINITY): FailoverChartData {
  const { ensemble, view, axis, showsPhases } = input;
  if (view === undefined) return { lanes: [], total: null, writes: [], writeState: 'unknown', live: null };
  const placed = <State>(changes: readonly LaneChange<State>[]): ChartBand<State>[] =>
    joined(changes.map((change) => ({ state: change.state, from: axis.placeOf(change.tMs) })));
  const names = diagramNames(view.lanes.map(({ name }) => name));
  const present = view.lanes.map((lane) => ensemble.members.find(({ name }) => name === lane.name));
  const seats = view.lanes.flatMap(({ member: id }, index) =>
    present[index] ? { ...present[index], id } : [],
  );
  const { members, writes } = recordedLanes(view, seats.length === present.length ? seats : undefined);
  const counted: ClientCounts[] = [];
  const lanes = members.map(({ id, changes: recorded }, position): ChartLane => {
    const later = (view.lanes[position]?.laterChanges ?? []).map((each) => ({
      tMs: each.sinceMs - view.summary.startedAtMs,
      state: drawnState(each),
    }));
    const all = [...recorded, ...later];
    const changes = showsPhases ? all : withoutPhases(all);
    const name = names[position] ?? String(id);
    const counts = (view.lanes[position]?.clientCounts ?? []).map(({ sinceMs, count }, index) => ({
      tMs: index === 0 ? Number.NEGATIVE_INFINITY : Math.max(0, sinceMs - view.summary.startedAtMs),
      state: count,
    }));
    counted.push(zeroWhileSilent(counts, changes));
    return {
      id,
      name,
      member: present[position],
      state: stateAt(changes, tMs),
      bands: placed(changes),
      clientsBefore: counts[0]?.state ?? null,
      clientCount:
        stateAt(changes, tMs) === 'silent'
          ? null
          : (counts.findLast((each) => each.tMs <= tMs)?.state ?? null),
    };
  });
  const totals = totalCounts(counted);
  const recovery = view.summary.clientRecovery;
  const count = totals.findLast((each) => each.tMs <= tMs)?.state ?? null;
  const total = {
    counts: placed(totals),
    // The same figures as in the sentence about the clients.
    count: Number.isFinite(tMs) ? count : (recovery?.after ?? count),
    before: recovery?.before ?? totals[0]?.state ?? null,
    isLow: isTotalLow(recovery),
  };
  return {
    lanes,
    total: totals.length === 0 ? null : total,
    writes: withRecord(placed(writes), view.summary, 0, 1),
    writeState: stateAt(writes, tMs),
    live: null,
  };
}

/**
 * Returns the lanes of the present members in the last minutes.
 * @param lostAtMs since when the page has had no news; null while it is connected
 */
export function liveChart(ensemble: EnsembleView, nowMs: number, lostAtMs: number | null): FailoverChartData {
  const drawn = lanesUntil(ensemble, nowMs, lostAtMs);
  const former = pastLanes(ensemble.standing, nowMs - WINDOW_MS);
  const all = { ...drawn, members: [...drawn.members, ...former] };
  const live = liveAxis(all, startOf(ensemble, all, nowMs), nowMs);
  const placed = <State>(changes: readonly LaneChange<State>[]): ChartBand<State>[] =>
    joined(
      changes.map(({ state, tMs }, index) => {
        const untilMs = changes[index + 1]?.tMs;
        const forMs = untilMs === undefined || tMs <= live.sinceMs ? undefined : untilMs - tMs;
        return { state, from: live.placeOf(tMs), forMs };
      }),
    );
  const names = diagramNames(ensemble.members.map(({ name }) => name));
  const counted = former.map(({ counts }) => counts);
  const lanes = ensemble.members.map((member, index): ChartLane => {
    const changes = drawn.members[index]?.changes ?? [];
    const counts = (member.clientCounts ?? []).map(({ sinceMs, count }) => ({ tMs: sinceMs, state: count }));
    if (lostAtMs !== null) counts.push({ tMs: lostAtMs, state: null });
    if (member.server !== null) counted.push(zeroWhileSilent(counts, changes));
    return {
      id: member.id,
      name: names[index] ?? member.name,
      member,
      state: stateAt(changes, Number.POSITIVE_INFINITY),
      bands: placed(changes),
      clientCount: lostAtMs === null ? clientCountOf(member) : null,
    };
  });
  for (const { id, name, changes, isRemoved } of former)
    lanes.push({
      id,
      name,
      member: undefined,
      state: 'unknown',
      bands: placed(changes),
      clientCount: null,
      isRemoved,
    });
  const writes = ensemble.failovers.reduce((bands, record) => {
    const { gapSinceMs, gapMs } = record;
    return gapSinceMs === null || gapMs === null
      ? bands
      : withRecord(bands, record, live.placeOf(gapSinceMs), live.placeOf(gapSinceMs + gapMs));
  }, placed(drawn.writes));
  const totals = totalCounts(counted);
  const recovery = ensemble.standing.clientRecoveries?.findLast(
    // Totals of different members cannot be compared.
    ({ isFinal, before, verdict }) => !isFinal && before > 0 && verdict !== 'unknown',
  );
  const total = {
    counts: placed(totals),
    count: totals.at(-1)?.state ?? null,
    before: recovery?.before ?? null,
    isLow: isTotalLow(recovery),
  };
  return { lanes, total, writes, writeState: stateAt(drawn.writes, Number.POSITIVE_INFINITY), live };
}

/** Ends the lanes with the present, about which the verdict and the cut links can say more than the list of changes. */
function lanesUntil(
  { members, standing, failovers }: EnsembleView,
  nowMs: number,
  lostAtMs: number | null,
): DrawnLanes {
  const endedBy = <State>(
    changes: readonly LaneChange<State>[],
    state: State,
    tMs = nowMs,
  ): LaneChange<State | 'unknown'>[] => {
    const present: LaneChange<State | 'unknown'> =
      lostAtMs === null ? { state, tMs } : { state: 'unknown', tMs: lostAtMs };
    return withoutRepeats([...changes.filter((each) => each.tMs < present.tMs), present]);
  };
  const history = liveLanes(members, failovers);
  const writeState = writeStateOf(standing);
  return {
    members: members.map((member, index) => ({
      id: member.id,
      changes: endedBy(withoutPhases(history.members[index]?.changes ?? []), glyphOf(member, standing)),
    })),
    writes: endedBy(
      standing.verdict.kind === 'split' && members.length === 1 ? history.writes.slice(0, 1) : history.writes,
      writeState === 'writable' ? stateAt(history.writes, Number.POSITIVE_INFINITY) : writeState,
      writeState === 'blocked' ? (standing.gapSinceMs ?? nowMs) : nowMs,
    ),
  };
}

/** Gives a record to the outage that has the most room between two places. */
function withRecord(
  bands: ChartBand<WriteState>[],
  record: FailoverSummary,
  from: number,
  to: number,
): ChartBand<WriteState>[] {
  const widths = bands.map((band, index) =>
    band.state === 'blocked' ? Math.min(to, bands[index + 1]?.from ?? 1) - Math.max(from, band.from) : 0,
  );
  const widest = Math.max(...widths);
  return bands.map((band, index) =>
    widest > 0 && index === widths.indexOf(widest) ? { ...band, record } : band,
  );
}

function writeStateOf({ verdict, gapSinceMs }: StandingView): WriteState {
  const serves = hasQuorum(verdict);
  if (serves === null || verdict.kind === 'split' || isPartlySeen(verdict)) return 'unknown';
  if (!serves || gapSinceMs !== null) return 'blocked';
  return verdict.kind === 'led' && isMinority(verdict) ? 'unknown' : 'writable';
}

/** The first election of members that Vivarium starts is no outage, so the lanes begin after it. */
function startOf({ members, standing, failovers }: EnsembleView, drawn: DrawnLanes, nowMs: number): number {
  const known = [...members, ...(standing.formerAddresses ?? [])].flatMap(
    ({ changes }) => changes?.find(({ state }) => state !== 'unknown') ?? [],
  );
  const firstMs = Math.min(...known.map(({ sinceMs }) => sinceMs + BLIP_MS));
  const startedMs = failovers.findLast(({ cause }) => cause.kind === 'started')?.endedAtMs ?? 0;
  const joinedMs = drawn.members.map(
    ({ changes }) =>
      changes.find(({ state, tMs }) => ROLES.includes(state) && tMs < startedMs + STRAGGLERS_MS)?.tMs ?? 0,
  );
  return Math.min(nowMs - 1, Math.max(firstMs, Math.max(startedMs, ...joinedMs) + 1, nowMs - WINDOW_MS));
}

/** Agreeing on the epoch is the first step of syncing. */
function withoutPhases(changes: readonly LaneChange<DrawnState>[]): LaneChange<DrawnState>[] {
  return changes.map((each) => (each.state === 'discovery' ? { ...each, state: 'syncing' } : each));
}

/** Drops bands without width, and joins neighbours of one state. */
function joined<State>(bands: readonly ChartBand<State>[]): ChartBand<State>[] {
  return bands
    .filter(({ from }, index) => from < (bands[index + 1]?.from ?? 1))
    .filter(({ state }, index, wide) => state !== wide[index - 1]?.state);
}

export const percent = (place: number): string => `${(100 * place).toFixed(2)}%`;
