import type { EnsembleView, MemberView } from './ensemble-view.ts';
import { epochOf } from './epoch-of.ts';
import type { TimelineEvent } from './event.ts';
import {
  FAILOVER_MARKS_MAX,
  FAILOVERS_KEPT,
  type FailoverCause,
  type FailoverMark,
  type FailoverRecord,
  isElection,
  type Lane,
  type LanePhase,
} from './failover.ts';
import { marksOf } from './failover-marks.ts';
import { blameSuspension, gapLengthMs, gapStartMs, withSuspension } from './fold-suspension.ts';
import { isVoter } from './quorum.ts';
import { isSilent, isUnobserved } from './verdict.ts';
import { hasQuorum } from './verdict-facts.ts';

/** An election counts as ended this long after the new epoch was established, even if a voter has not joined yet. */
const STRAGGLERS_MS = 5_000;

/**
 * Default uncertainty of the end time of a write outage, ms. It equals the interval between the test writes ("canary"
 * writes) that measure outages.
 */
const CLOSED_WITHIN_MS = 20;

/**
 * Maps each event that can end a write outage to the data source that detected the end (`gapBy`). Any other event is
 * attributed to the status poll (`poll`).
 */
const GAP_ENDS: { readonly [T in TimelineEvent['type']]?: FailoverRecord['gapBy'] } = {
  writeAcknowledged: 'canary',
  committed: 'commit',
  voteSeen: 'probe',
  epochEstablished: 'tap',
};

/**
 * Applies an event to the list of recorded elections. A new record begins when a serving leader can no longer commit,
 * or when members start electing without a leader. `before` is the view before the event; `after` is the view with the
 * event applied to everything except this list.
 */
export function foldFailovers(
  before: EnsembleView,
  after: EnsembleView,
  event: TimelineEvent,
): readonly FailoverRecord[] {
  const records = after.failovers;
  const last = records.at(-1);
  if (last?.state === 'running') {
    const next = advance(last, before, after, event);
    return next === last ? records : [...records.slice(0, -1), next];
  }
  const isOfThisRun = last !== undefined && last.isKept !== true;
  if (isOfThisRun && event.type === 'committed' && last.toEpoch === epochOf(event.zxid)) {
    // The first transaction of the new epoch may be observed after the election's record was closed.
    const next = withMarks(last, before, event, event.atMs - last.startedAtMs);
    return next === last ? records : [...records.slice(0, -1), next];
  }
  if (!begins(before, after, event)) return withRisenEpoch(before, after, event);
  const begun = blameSuspension(begin((last?.id ?? 0) + 1, before, after, event), after);
  const record = advance(begun, before, after, event);
  return [...records, record].slice(-FAILOVERS_KEPT);
}

/**
 * Records an election of which only the result was seen: a later epoch. Its times stay unknown. If the last record still
 * lacks its epoch, this is the same election.
 */
function withRisenEpoch(
  before: EnsembleView,
  after: EnsembleView,
  event: TimelineEvent,
): readonly FailoverRecord[] {
  const { failovers: records, epoch: toEpoch, verdict, members } = after;
  if (before.epoch === null || toEpoch === null || toEpoch <= before.epoch) return records;
  if (members.some(({ thread }) => thread !== null)) return records;
  const toLeader = verdict.kind === 'led' ? verdict.leader : null;
  const last = records.at(-1);
  if (last !== undefined && last.isKept !== true && last.toEpoch === null && isElection(last))
    return [...records.slice(0, -1), { ...last, toEpoch, toLeader: last.toLeader ?? toLeader }];
  // A member that does not answer keeps its last mode.
  const fromLeader =
    before.members.find(({ mode, epoch }) => mode === 'leader' && epoch === before.epoch)?.id ?? null;
  const record: FailoverRecord = {
    ...begin((last?.id ?? 0) + 1, after, after, event),
    cause: { kind: 'leaderLost', member: fromLeader, text: '' },
    state: 'ended',
    endedMs: event.wallMs,
    fromEpoch: before.epoch,
    toEpoch,
    fromLeader,
    toLeader,
  };
  return [...records, record].slice(-FAILOVERS_KEPT);
}

function begins(before: EnsembleView, after: EnsembleView, event: TimelineEvent): boolean {
  if (before.gap === null && after.gap !== null && before.verdict.kind !== 'standalone') return true;
  return event.type === 'electionStarted' && after.verdict.kind !== 'led' && isVoterOf(after, event.member);
}

function isVoterOf({ members }: EnsembleView, id: number): boolean {
  const member = members.find((each) => each.id === id);
  return member !== undefined && isVoter(member);
}

function begin(
  id: number,
  before: EnsembleView,
  { gap }: EnsembleView,
  event: TimelineEvent,
): FailoverRecord {
  const isGapNew = before.gap === null && gap !== null;
  return {
    id,
    cause: causeOf(before, event),
    state: 'running',
    startedMs: isGapNew ? gap.sinceMs : event.wallMs,
    startedAtMs: isGapNew ? gap.sinceAtMs : event.atMs,
    endedMs: null,
    fromEpoch: before.epoch,
    toEpoch: null,
    fromLeader: before.verdict.kind === 'led' ? before.verdict.leader : null,
    toLeader: null,
    round: null,
    lookingTMs: null,
    establishedTMs: null,
    gapMs: null,
    gapSinceMs: null,
    gapBy: null,
    gapResolutionMs: null,
    lanes: before.members.map((member) => openLane(member)),
    marks: [],
    markCount: 0,
  };
}

function openLane(member: MemberView): Lane {
  const phase = lanePhaseOf(member);
  const bands = phase === null ? [] : [{ phase, fromTMs: 0, toTMs: null }];
  return { member: member.id, name: member.name, bands };
}

function causeOf(before: EnsembleView, event: TimelineEvent): FailoverCause {
  const { member } = event;
  switch (event.type) {
    case 'threadChanged': {
      const kind = event.state === 'paused' ? 'paused' : event.cause === 'restart' ? 'restarted' : 'killed';
      return { kind, member, text: event.detail };
    }
    case 'linksChanged':
      return member === 0
        ? { kind: 'linkCut', member: null, text: '' }
        : { kind: 'isolated', member, text: '' };
    case 'electionStarted':
    case 'roleEnded':
    case 'statusUnavailable':
    case 'modeChanged':
    case 'diskFailed':
    case 'voteSeen': {
      const isFirst = before.epoch === null && hasQuorum(before.verdict) !== true;
      if (event.type !== 'voteSeen' && event.reason.code === 'handedOver')
        return { ...leaderLost(before, member), kind: 'handedOver' };
      const text = event.type === 'voteSeen' ? `${event.state} (election probe)` : event.cause;
      return isFirst ? { kind: 'started', member, text } : { ...leaderLost(before, member), text };
    }
    default:
      return leaderLost(before, member);
  }
}

/**
 * Creates the failover cause `leaderLost`. The cause names the known leader if there is one, and `member` otherwise.
 * `member` is often just the first member to notice the loss.
 */
function leaderLost({ verdict }: EnsembleView, member: number): FailoverCause {
  const seen = member === 0 || verdict.kind === 'leaderUnseen' ? null : member;
  return { kind: 'leaderLost', member: verdict.kind === 'led' ? verdict.leader : seen, text: '' };
}

function advance(
  record: FailoverRecord,
  before: EnsembleView,
  after: EnsembleView,
  event: TimelineEvent,
): FailoverRecord {
  if (event.type === 'suspended') return withSuspension(record, after);
  const tMs = event.atMs - record.startedAtMs;
  let next = withMarks(record, before, event, tMs);
  next = withLanes(next, after, Math.max(0, (event.sinceAtMs ?? event.atMs) - record.startedAtMs));
  next = withFacts(next, after, event, tMs);
  next = withGap(next, before, after, event, tMs);
  if (!isOver(next, after, tMs)) return next;
  next = { ...next, toEpoch: epochReached(next, after) };
  return {
    ...(wasOnlyHidden(next, after) ? withoutOutage(next) : next),
    state: 'ended',
    endedMs: event.wallMs,
  };
}

/** Returns the epoch that the election led to. A poll may show it only after the new leader, or without one. */
function epochReached({ fromEpoch, toEpoch }: FailoverRecord, { epoch }: EnsembleView): number | null {
  return toEpoch ?? (fromEpoch !== null && epoch !== null && epoch > fromEpoch ? epoch : null);
}

/** Whether the followers served throughout, so that the leader is still there and only stopped answering us. */
function wasOnlyHidden({ lanes, toEpoch, fromLeader }: FailoverRecord, { verdict }: EnsembleView): boolean {
  if (verdict.kind !== 'leaderUnseen' || toEpoch !== null || fromLeader === null) return false;
  return lanes.every(({ bands }) => bands.every(({ phase }) => phase !== 'election'));
}

function withoutOutage(record: FailoverRecord): FailoverRecord {
  const gap = { gapMs: null, gapSinceMs: null, gapBy: null, gapResolutionMs: null };
  return { ...record, ...gap, toLeader: record.fromLeader };
}

function withMarks(
  record: FailoverRecord,
  before: EnsembleView,
  event: TimelineEvent,
  tMs: number,
): FailoverRecord {
  const facts = marksOf(record, before, event);
  const { member, means, resolutionMs } = event;
  const seen = means === undefined ? {} : { means, resolutionMs: resolutionMs ?? 0 };
  return facts.reduce((each, fact) => addMark(each, { ...fact, ...seen, tMs, member }), record);
}

type Unnumbered = FailoverMark extends infer M ? (M extends FailoverMark ? Omit<M, 'n'> : never) : never;

function addMark(record: FailoverRecord, mark: Unnumbered): FailoverRecord {
  const markCount = record.markCount + 1;
  if (record.marks.length >= FAILOVER_MARKS_MAX) return { ...record, markCount };
  const marks = [...record.marks, { ...mark, n: record.marks.length } as FailoverMark];
  return { ...record, marks, markCount };
}

function withLanes(record: FailoverRecord, { members }: EnsembleView, tMs: number): FailoverRecord {
  let changed = false;
  const lanes = members.map((member) => {
    const lane = record.lanes.find((each) => each.member === member.id) ?? openLane(member);
    const phase = lanePhaseOf(member);
    const current = lane.bands.at(-1);
    if (phase === null || current?.phase === phase) return lane;
    changed = true;
    const fromTMs = Math.max(tMs, current?.fromTMs ?? 0);
    const closed = lane.bands.map((band) => (band === current ? { ...band, toTMs: fromTMs } : band));
    return { ...lane, bands: [...closed, { phase, fromTMs, toTMs: null }] };
  });
  return changed ? { ...record, lanes } : record;
}

/** Returns the phase to draw on a member's row of the election chart; null if unknown (the row stays as it is). */
function lanePhaseOf(member: MemberView): LanePhase | null {
  if (member.thread === 'killed') return 'down';
  if (member.thread === 'paused') return 'paused';
  if (member.phase !== null) return member.phase;
  if (isSilent(member)) return 'down';
  if (member.mode === 'looking') return 'election';
  return member.mode === 'leader' || member.mode === 'follower' || member.mode === 'observer'
    ? 'broadcast'
    : null;
}

function withFacts(
  record: FailoverRecord,
  after: EnsembleView,
  event: TimelineEvent,
  tMs: number,
): FailoverRecord {
  switch (event.type) {
    case 'electionStarted':
      return {
        ...record,
        round: Math.max(record.round ?? 0, event.round),
        lookingTMs: record.lookingTMs ?? tMs,
      };
    case 'elected':
      return { ...record, round: Math.max(record.round ?? 0, event.round) };
    case 'voteSeen': {
      const isLooking = event.state === 'looking';
      // Count a member in the discovery phase as electing. It was still electing at some point since the previous poll
      // of its election port.
      const isOnItsWay = after.members.some(({ id, phase }) => id === event.member && phase === 'discovery');
      const lookingTMs = record.lookingTMs ?? (isLooking || isOnItsWay ? tMs : null);
      const seen = { ...record, lookingTMs, round: Math.max(record.round ?? 0, event.round) };
      return isLooking ? seen : withLeader(withEpochSeen(seen, after, tMs), after);
    }
    case 'epochEstablished': {
      if (record.toEpoch !== null && record.toEpoch >= event.epoch) return record;
      const { verdict } = after;
      const toLeader = verdict.kind === 'led' ? verdict.leader : record.toLeader;
      return { ...record, toEpoch: event.epoch, toLeader, establishedTMs: tMs };
    }
    default: {
      const { verdict } = after;
      // A status poll reveals only who the new leader is and, from a zxid, the new epoch.
      const isLater = after.epoch !== null && after.epoch > (record.fromEpoch ?? -1);
      const toEpoch = isLater ? after.epoch : record.toEpoch;
      if (verdict.kind !== 'led' || record.toLeader === verdict.leader) return record;
      return { ...record, toLeader: verdict.leader, toEpoch };
    }
  }
}

function withLeader(record: FailoverRecord, { verdict }: EnsembleView): FailoverRecord {
  if (verdict.kind !== 'led' || record.toLeader === verdict.leader) return record;
  return { ...record, toLeader: verdict.leader };
}

/**
 * If the view has a later epoch than the record, stores that epoch, its leader, and `tMs` as the time at which the
 * epoch was established.
 */
function withEpochSeen(
  record: FailoverRecord,
  { epoch, verdict }: EnsembleView,
  tMs: number,
): FailoverRecord {
  if (epoch === null || epoch <= (record.toEpoch ?? record.fromEpoch ?? -1)) return record;
  const toLeader = verdict.kind === 'led' ? verdict.leader : record.toLeader;
  return { ...record, toEpoch: epoch, toLeader, establishedTMs: tMs };
}

function withGap(
  record: FailoverRecord,
  before: EnsembleView,
  after: EnsembleView,
  event: TimelineEvent,
  tMs: number,
): FailoverRecord {
  if (before.gap === after.gap) return record;
  if (after.gap !== null) {
    const gap = {
      gapSinceMs: gapStartMs(record, after, after.gap),
      gapMs: null,
      gapBy: null,
      gapResolutionMs: null,
    };
    if (before.gap !== null) return { ...record, ...gap };
    return addMark({ ...record, ...gap }, { kind: 'gapOpened', tMs, member: 0 });
  }
  if (before.gap === null) return record;
  const gapMs = gapLengthMs(record, after, before.gap, event);
  const gapBy = GAP_ENDS[event.type] ?? 'poll';
  const gapSinceMs = gapStartMs(record, after, before.gap);
  const { resolutionMs: sinceMs } = before.gap;
  // Sum the uncertainties of the outage's start and end. Events reported by members are exact (no `resolutionMs`).
  const gapResolutionMs =
    event.resolutionMs === undefined && sinceMs === undefined
      ? null
      : (sinceMs ?? 0) + (event.resolutionMs ?? CLOSED_WITHIN_MS);
  const closed: FailoverRecord = { ...record, gapMs, gapBy, gapSinceMs, gapResolutionMs };
  return addMark(closed, { kind: 'gapClosed', gapMs, tMs, member: 0 });
}

/**
 * Whether the election is over: a leader serves, writes are acknowledged, and either every running member has joined or
 * STRAGGLERS_MS has passed.
 */
function isOver(record: FailoverRecord, after: EnsembleView, tMs: number): boolean {
  const { kind } = after.verdict;
  if (after.gap !== null || (kind !== 'led' && kind !== 'leaderUnseen')) return false;
  const settled = after.members.every(
    (member) =>
      isSilent(member) ||
      isUnobserved(member) ||
      member.mode === 'leader' ||
      member.mode === 'follower' ||
      member.mode === 'observer',
  );
  if (kind === 'led') return settled || tMs - (record.establishedTMs ?? 0) >= STRAGGLERS_MS;
  // Wait for the epoch, and for members that may yet turn out to lead.
  const servedTMs = record.marks.filter((mark) => mark.kind === 'gapClosed').at(-1)?.tMs ?? 0;
  const isJoining = after.members.some((each) => !isSilent(each) && each.phase === 'discovery');
  return (settled && !isJoining && epochReached(record, after) !== null) || tMs - servedTMs >= STRAGGLERS_MS;
}
