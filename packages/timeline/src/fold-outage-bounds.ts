import type { EnsembleView } from './ensemble-view.ts';
import type { TimelineEvent } from './event.ts';
import { clamp, timesOf } from './event-times.ts';
import type { Evidence, OutageEvidence } from './evidence.ts';
import type { Bounds } from './failover.ts';
import { Quorum } from './quorum.ts';
import { isUnreachable } from './verdict.ts';

/** Two proofs of an outage that are further apart leave room for a leader in between, ms. */
const PROOF_STEP_MS = 4_000;
/** A refusal explains an outage only if the member had answered this shortly before, ms. */
const SUDDEN_MS = 2_000;

/** Tracks between which times the write outage of `after` began, and until when it certainly lasted. */
export function foldOutageBounds(
  before: EnsembleView,
  after: EnsembleView,
  event: TimelineEvent,
): EnsembleView {
  const { evidence, gap } = after;
  if (evidence === undefined) return after;
  if (gap === null && event.member === evidence.leader && isSuddenEnd(before, event)) {
    // The outage is not certain yet, because some voters are out of sight.
    const writableMs = Math.max(evidence.writableMs, timesOf(event, after).earliestMs);
    return { ...after, evidence: { ...evidence, writableMs, outage: null } };
  }
  if (gap === null)
    return evidence.outage === null ? after : { ...after, evidence: { ...evidence, outage: null } };
  const latestMs = event.wallMs;
  let outage = evidence.outage ?? {
    earliestMs: Math.min(evidence.writableMs, latestMs),
    latestMs,
    provenMs: latestMs,
  };
  if (isSuddenEnd(before, event) || isForwardedEnd(before, event))
    outage = {
      ...outage,
      earliestMs: clamp(timesOf(event, after).earliestMs, outage.earliestMs, outage.latestMs),
    };
  const provenMs = lastProofMs(after, evidence);
  if (provenMs > outage.provenMs && provenMs - outage.provenMs <= PROOF_STEP_MS)
    outage = { ...outage, provenMs };
  return outage === evidence.outage ? after : { ...after, evidence: { ...evidence, outage } };
}

/** Returns the bounds of an outage that was seen to be over at `untilMs`. */
export function boundsOf({ earliestMs, latestMs, provenMs }: OutageEvidence, untilMs: number): Bounds {
  const min = provenMs - latestMs;
  return { min, max: Math.max(min, untilMs - earliestMs) };
}

/**
 * Whether the outage began because a process ended, so that writes worked until its last answer. A leader that falls
 * silent or resigns is different: it may have been without followers long before.
 */
function isSuddenEnd(before: EnsembleView, event: TimelineEvent): boolean {
  if (event.type !== 'statusUnavailable' || event.kind !== 'refused') return false;
  if (event.wallMs - timesOf(event, before).earliestMs > SUDDEN_MS) return false;
  const member = before.members.find(({ id }) => id === event.member);
  if (member?.failure?.kind === 'refused') return false;
  const isInTime = event.wallMs - (before.evidence?.outage?.latestMs ?? event.wallMs) <= SUDDEN_MS;
  if (event.member === before.evidence?.leader) return isInTime;
  return before.verdict.kind === 'led' && !before.members.some(isUnreachable);
}

/**
 * Whether the leader's forwarded port, such as Docker's, closed just before its followers lost it. Without their
 * election, only the tunnel might have ended.
 */
function isForwardedEnd(before: EnsembleView, event: TimelineEvent): boolean {
  if (event.type !== 'statusUnavailable' || event.member !== before.evidence?.leader) return false;
  const { earliestMs } = timesOf(event, before);
  const isClosed = event.kind === 'unreachable' && event.reason.code === 'nothingListens';
  return (
    isClosed &&
    earliestMs <= (before.evidence.outage?.latestMs ?? 0) &&
    event.wallMs - earliestMs <= SUDDEN_MS
  );
}

/** Returns the latest time at which so many members did not serve that the others were no quorum; 0 if there is none. */
function lastProofMs({ members }: EnsembleView, evidence: Evidence): number {
  const absentMs = ({ id }: { id: number }): number => {
    const known = evidence.members[id];
    return known?.isServing === false ? known.askedMs : 0;
  };
  const quorum = new Quorum(members);
  const isProof = (atMs: number): boolean => !quorum.holds(members.filter((each) => absentMs(each) < atMs));
  return Math.max(0, ...members.map(absentMs).filter(isProof));
}
