import type { EnsembleView, MemberView } from './ensemble-view.ts';
import { type FailoverRecord, isElection, type Lane, type LaneBand, type LanePhase } from './failover.ts';
import type { LaneFigures } from './figures.ts';
import { stateOf } from './verdict.ts';

/** Creates a member's row of the election chart, which begins in `phase`. */
export function openLane(member: MemberView, phase: LanePhase | null = lanePhaseOf(member)): Lane {
  const bands = phase === null ? [] : [{ phase, fromTMs: 0, toTMs: null }];
  return { member: member.id, name: member.name, bands };
}

/**
 * Creates the lanes of an election that began at `startedMs`. From outside it is noticed later, when some members have
 * stopped serving already.
 */
export function openLanes({ members }: EnsembleView, startedMs: number): Lane[] {
  return members.map((member) => {
    const { thread, failure } = member;
    const hasLeft = thread === null && failure?.kind === 'not-serving' && failure.sinceMs > startedMs;
    return hasLeft
      ? entering(openLane(member, 'broadcast'), 'election', failure.sinceMs - startedMs)
      : openLane(member);
  });
}

/** Starts a band at `tMs` for each member whose phase has changed. */
export function withLanes(record: FailoverRecord, { members }: EnsembleView, tMs: number): FailoverRecord {
  const lanes = members.map((member) => {
    const lane = record.lanes.find((each) => each.member === member.id) ?? openLane(member);
    return entering(lane, lanePhaseOf(member), tMs);
  });
  return replacing(record, lanes);
}

function replacing(record: FailoverRecord, lanes: readonly Lane[]): FailoverRecord {
  return lanes.every((lane) => record.lanes.includes(lane)) ? record : { ...record, lanes };
}

function entering(lane: Lane, phase: LanePhase | null, tMs: number): Lane {
  const current = lane.bands.at(-1);
  if (phase === null || current?.phase === phase) return lane;
  const fromTMs = Math.max(tMs, current?.fromTMs ?? 0);
  const closed = lane.bands.map((band) => (band === current ? { ...band, toTMs: fromTMs } : band));
  return { ...lane, bands: [...closed, { phase, fromTMs, toTMs: null }] };
}

/** Returns the phase to draw for a member; null if its row stays as it is. */
function lanePhaseOf(member: MemberView): LanePhase | null {
  const { thread, phase, mode } = member;
  if (thread === 'killed') return 'down';
  if (thread === 'paused') return 'paused';
  if (phase !== null) return phase;
  const state = stateOf(member);
  if (state === 'down') return 'down';
  if (thread === null && (state === 'unknown' || mode === null)) return 'unobserved';
  if (mode === 'looking' || mode === 'read-only') return 'election';
  return mode === 'leader' || mode === 'follower' || mode === 'observer' ? 'broadcast' : null;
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
  return replacing(record, lanes);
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
  const phases: LaneBand[] = [
    { ...absent, toTMs: discoveryTMs },
    { phase: 'discovery', fromTMs: discoveryTMs, toTMs: syncTMs },
    { phase: 'synchronization', fromTMs: syncTMs, toTMs: serving.fromTMs },
  ];
  return [...bands.slice(0, -2), ...phases.filter(({ fromTMs, toTMs }) => fromTMs !== toTMs), serving];
}
