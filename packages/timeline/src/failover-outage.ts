import type { EnsembleView, Gap } from './ensemble-view.ts';
import type { TimelineEvent } from './event.ts';
import { clamp } from './event-times.ts';
import type { FailoverRecord } from './failover.ts';
import { addMark } from './failover-marks.ts';
import { boundsOf } from './fold-outage-bounds.ts';
import { gapLengthMs, gapStartMs } from './fold-suspension.ts';
import { isVoter } from './quorum.ts';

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

const UNMEASURED = { gapMs: null, gapBy: null, gapResolutionMs: null } as const;

/** Copies the start or the end of the write outage into the record. */
export function withOutage(
  record: FailoverRecord,
  before: EnsembleView,
  after: EnsembleView,
  event: TimelineEvent,
): FailoverRecord {
  if (before.gap === after.gap) return record;
  if (after.gap === null) return before.gap === null ? record : closed(record, before, before.gap, event);
  const gapSinceMs = gapStartMs(record, after, after.gap);
  const opened = { ...record, ...UNMEASURED, gapSinceMs };
  // From outside, an outage is noticed later than it began.
  const isExternal = after.evidence !== undefined;
  const tMs = isExternal ? gapSinceMs - record.startedMs : event.atMs - record.startedAtMs;
  if (before.gap === null) return addMark(opened, { kind: 'gapOpened', tMs, member: 0 });
  if (!isExternal) return opened;
  return {
    ...opened,
    marks: record.marks.map((mark) => (mark.kind === 'gapOpened' ? { ...mark, tMs } : mark)),
  };
}

function closed(
  record: FailoverRecord,
  before: EnsembleView,
  gap: Gap,
  event: TimelineEvent,
): FailoverRecord {
  const gapBy = GAP_ENDS[event.type] ?? 'poll';
  const gapSinceMs = gapStartMs(record, before, gap);
  // Sum the uncertainties of the outage's start and end. Events reported by members are exact (no `resolutionMs`).
  const gapResolutionMs =
    event.resolutionMs === undefined && gap.resolutionMs === undefined
      ? null
      : (gap.resolutionMs ?? 0) + (event.resolutionMs ?? CLOSED_WITHIN_MS);
  const outage = before.evidence?.outage ?? null;
  const bounds = outage === null ? null : boundsOf(outage, event.wallMs);
  const estimateMs = gapLengthMs(record, before, gap, event);
  const gapMs = bounds === null ? estimateMs : clamp(estimateMs, bounds.min, bounds.max);
  const tMs = bounds === null ? event.atMs - record.startedAtMs : gapSinceMs - record.startedMs + gapMs;
  const measured = {
    gapMs,
    gapBy,
    gapSinceMs,
    gapResolutionMs,
    ...(bounds === null ? {} : { gapBoundsMs: bounds }),
  };
  return addMark({ ...record, ...measured }, { kind: 'gapClosed', gapMs, tMs, member: 0 });
}

/**
 * Corrects a finished record of external members that turned out to hold no election. If no member was seen electing
 * either, only our connections were refused, and no outage is known.
 */
export function withoutFalseOutage(
  record: FailoverRecord,
  { verdict, evidence, members }: EnsembleView,
): FailoverRecord {
  const { lanes, toEpoch, fromEpoch, fromLeader, toLeader, startedMs } = record;
  if (evidence === undefined || toEpoch !== null) return record;
  const isSameEpoch = verdict.kind === 'led' && fromEpoch !== null;
  const leader = fromLeader ?? (isSameEpoch ? toLeader : null);
  const hasElecting = lanes.some(({ bands }) => bands.some(({ phase }) => phase === 'election'));
  const hasServedThroughout = lanes.some(({ bands }) => bands.every(({ phase }) => phase === 'broadcast'));
  // An election fits between two polls, so a voter that has not answered since may be the next leader.
  const mayHaveSuccessor =
    evidence.servedMs <= startedMs &&
    members
      .filter(isVoter)
      .some(({ id }) => id !== leader && (evidence.members[id]?.askedMs ?? 0) < startedMs);
  const isSameLeader =
    toLeader === null ? hasServedThroughout && !mayHaveSuccessor : isSameEpoch && toLeader === leader;
  if (leader === null || hasElecting || !isSameLeader) return { ...record, fromLeader: leader };
  const { gapBoundsMs: _gapBoundsMs, ...rest } = record;
  const marks = record.marks
    .filter(({ kind }) => kind !== 'gapOpened' && kind !== 'gapClosed' && kind !== 'roleEnded')
    .map((mark, n) => ({ ...mark, n }));
  return {
    ...rest,
    ...UNMEASURED,
    gapSinceMs: null,
    fromLeader: leader,
    toLeader: leader,
    marks,
    markCount: marks.length,
  };
}
