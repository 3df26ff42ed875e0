import { type EnsembleView, isEmbedded } from '../model/ensemble-view.ts';
import {
  FAILOVER_MARKS_MAX,
  type FailoverRecord,
  isElection,
  type Lane,
  type LaneBand,
  type MarkFacts,
} from '../model/failover.ts';
import type { LaneFigures } from '../model/figures.ts';
import type { StateChange } from '../model/state-change.ts';
import { IN_FLIGHT_MS } from '../model/waiting-times.ts';
import { addMark } from './failover-marks.ts';
import { CHANGES_KEPT, changesOf, UNOBSERVED } from './state-changes.ts';

type TimedChange = StateChange & { readonly tMs: number };

/** Returns the state in which a member was when a record began, and its changes since. */
export function changesIn(record: FailoverRecord, view: EnsembleView, id: number): TimedChange[] {
  const all = changesOf(view, id);
  // External members go on while this machine sleeps, and its monotonic clock stands still.
  const timeOf = ({ sinceMs, sinceAtMs }: StateChange): number =>
    isEmbedded(view) ? sinceAtMs - record.startedAtMs : sinceMs - record.startedMs;
  // The first members may notice a fault just before it is reported.
  const isEffect = (each: StateChange, at: number): boolean =>
    each.state === 'notServing' &&
    timeOf(each) > -IN_FLIGHT_MS &&
    all.slice(0, at).findLast(({ state }) => state !== 'notServing')?.state === 'serving' &&
    all.slice(at).every((later) => later.state === 'notServing' || timeOf(later) >= 0);
  // A new role without an outage is dated at its first sight, and so cannot have begun later.
  const latestOf = (each: StateChange, at: number): number =>
    timeOf(each) + (each.state === 'serving' && all[at - 1]?.state === 'serving' ? 0 : each.resolutionMs);
  const first = all.findLastIndex((each, at) => latestOf(each, at) < 0 && !isEffect(each, at));
  let tMs = 0;
  return all.slice(Math.max(0, first)).map((each, at) => {
    tMs = at === 0 ? 0 : Math.max(tMs, timeOf(each));
    const isCutOff = at === 0 && first < 0 && all.length === CHANGES_KEPT;
    return isCutOff ? { ...each, ...UNOBSERVED, tMs } : { ...each, tMs };
  });
}

/** Draws each member's changes as its lane, and marks where an external member stopped or began to serve. */
export function withLanes(record: FailoverRecord, view: EnsembleView): FailoverRecord {
  let marked = record;
  const lanes = view.members.map(({ id, name, thread }): Lane => {
    const changes = changesIn(record, view, id);
    if (thread === null) marked = withRoleMarks(marked, id, changes);
    const bands = changes.map(
      ({ phase, state, reason, mode, tMs }, at): LaneBand => ({
        phase,
        state,
        reason,
        ...(phase === 'broadcast' && mode !== undefined ? { mode } : {}),
        fromTMs: tMs,
        toTMs: changes[at + 1]?.tMs ?? null,
      }),
    );
    return { member: id, name, bands };
  });
  return { ...marked, lanes };
}

function withRoleMarks(
  record: FailoverRecord,
  member: number,
  changes: readonly TimedChange[],
): FailoverRecord {
  return changes.reduce((marked, change, at) => {
    const { tMs, dataSource, resolutionMs } = change;
    const facts = roleChangeOf(changes[at - 1], change);
    if (facts === null || marked.marks.length >= FAILOVER_MARKS_MAX) return marked;
    const isMarked = marked.marks.some(
      (each) => each.member === member && each.kind === facts.kind && each.tMs === tMs,
    );
    return isMarked ? marked : addMark(marked, { ...facts, dataSource, resolutionMs, tMs, member });
  }, record);
}

function roleChangeOf(
  from: StateChange | undefined,
  { phase, mode, failure }: StateChange,
): MarkFacts | null {
  if (from === undefined || from.phase === 'unobserved' || phase === 'unobserved') return null;
  if (mode !== undefined) return mode === from.mode ? null : { kind: 'serving', mode };
  return from.phase === 'broadcast' && failure !== null
    ? { kind: 'roleEnded', reason: failure.reason }
    : null;
}

/** Adds the durations that members published after they took their role in this election. */
export function withFigures(record: FailoverRecord, { evidence }: EnsembleView): FailoverRecord {
  const { startedMs, endedMs } = record;
  if (evidence === undefined || endedMs === null || !isElection(record)) return record;
  const lanes = record.lanes.map((lane): Lane => {
    const known = evidence.members[lane.member];
    if (lane.figures !== undefined || known?.isServing !== true) return lane;
    const { figures, sinceMs } = known;
    if (figures === undefined || sinceMs < startedMs || sinceMs > endedMs) return lane;
    return { ...lane, figures, bands: withPhases(lane.bands, figures) };
  });
  return lanes.every((lane) => record.lanes.includes(lane)) ? record : { ...record, lanes };
}

/** A poll shows only that a member does not serve. Its own figures divide that time into the phases of Zab. */
function withPhases(bands: readonly LaneBand[], figures: LaneFigures): readonly LaneBand[] {
  const [absent, serving] = bands.slice(-2);
  const { electionMs, unavailableMs, syncMs = 0 } = figures;
  if (absent?.phase !== 'election' || serving?.phase !== 'broadcast' || electionMs === undefined)
    return bands;
  const syncTMs = serving.fromTMs - syncMs;
  const discoveryTMs = syncTMs - Math.max(0, (unavailableMs ?? 0) - electionMs - syncMs);
  if (discoveryTMs <= absent.fromTMs) return bands;
  const joining = { state: 'notServing', reason: 'syncing' } as const;
  const phases: LaneBand[] = [
    { ...absent, toTMs: discoveryTMs },
    { ...joining, phase: 'discovery', fromTMs: discoveryTMs, toTMs: syncTMs },
    { ...joining, phase: 'synchronization', fromTMs: syncTMs, toTMs: serving.fromTMs },
  ];
  return [...bands.slice(0, -2), ...phases.filter(({ fromTMs, toTMs }) => fromTMs !== toTMs), serving];
}
