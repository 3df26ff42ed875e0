import { isListing } from '../facts/configuration.ts';
import { hasAnsweredSince } from '../facts/fold-round.ts';
import type { EnsembleView, UnobservedSpan } from '../model/ensemble-view.ts';
import { epochOf } from '../model/epoch-of.ts';
import { clamp, type TimedEvent } from '../model/event-times.ts';
import { Quorum } from '../model/quorum.ts';
import { hasQuorum } from '../model/verdict.ts';
import { BLIP_MS } from '../model/waiting-times.ts';
import { endedSilence } from './fold-silence.ts';

export const SPANS_KEPT = 20;

/** Tracks the times in which it was unknown whether the ensemble served, and what was learned about them afterwards. */
export function foldUnobserved(before: EnsembleView, after: EnsembleView, event: TimedEvent): EnsembleView {
  const { evidence, unobserved: spans = [] } = after;
  if (evidence === undefined) return after;
  const last = spans.at(-1);
  if (last?.untilMs !== null && losesSight(before, after, event)) {
    const lostMs = event.type === 'suspended' ? event.wallMs - event.forMs : event.times.sinceMs;
    const { epochSeenMs, servedMs, outage } = evidence;
    // The last span ends in the future if the clock has been set back since.
    const lastMs = (last?.untilMs ?? 0) > event.wallMs ? 0 : (last?.untilMs ?? 0);
    const knownMs = Math.max(lastMs, epochSeenMs, servedMs, outage?.provenMs ?? 0);
    const span = {
      sinceMs: clamp(lostMs, knownMs, event.wallMs),
      untilMs: null,
      hadElection: null,
      hadWrites: false,
    };
    return { ...after, unobserved: [...spans, span].slice(-SPANS_KEPT) };
  }
  // The others were in sight, and the silence gets a record.
  if (last?.untilMs === null && endedSilence(before, after, event.wallMs) !== null)
    return { ...after, unobserved: spans.slice(0, -1) };
  if (last === undefined || (last.untilMs !== null && last.hadElection !== null)) return after;
  const next = corrected(last, before, after, event);
  if (next.untilMs !== null && (next.untilMs - next.sinceMs < BLIP_MS || isExplained(last, before, after)))
    return { ...after, unobserved: spans.slice(0, -1) };
  const isSame =
    next.untilMs === last.untilMs &&
    next.hadElection === last.hadElection &&
    next.hadWrites === last.hadWrites;
  return isSame ? after : { ...after, unobserved: [...spans.slice(0, -1), next] };
}

/** Whether a span was only the time in which a quorum in sight had not yet noticed the loss of its leader. */
function isExplained(
  { sinceMs, untilMs }: UnobservedSpan,
  before: EnsembleView,
  after: EnsembleView,
): boolean {
  if (untilMs !== null || before.verdict.kind !== 'leaderUnseen') return false;
  const watched = after.members.filter(({ id }) => hasAnsweredSince(after, id, sinceMs));
  return (after.gap !== null || after.epoch !== before.epoch) && new Quorum(after.members).holds(watched);
}

function losesSight(before: EnsembleView, after: EnsembleView, event: TimedEvent): boolean {
  if (hasQuorum(after.verdict) !== null || isListing(event)) return false;
  return hasQuorum(before.verdict) !== null || after.verdict.kind === 'unreachable';
}

function corrected(
  span: UnobservedSpan,
  before: EnsembleView,
  after: EnsembleView,
  event: TimedEvent,
): UnobservedSpan {
  // A standalone server may have been paused until it answered.
  const seenMs = after.verdict.kind === 'standalone' ? event.wallMs : event.times.askedMs;
  const untilMs = span.untilMs ?? (hasQuorum(after.verdict) === null ? null : Math.max(span.sinceMs, seenMs));
  const [oldZxid = 0, zxid = 0] = [before.evidence?.zxid, after.evidence?.zxid];
  // A new leader shows the first zxid of its epoch without any write.
  const isWrite = zxid > oldZxid && epochOf(zxid - 1) === epochOf(zxid);
  const hadWrites = span.hadWrites || (span.untilMs === null && isWrite);
  const known = { ...span, untilMs, hadWrites };
  if (before.epoch === null || span.hadElection !== null) return known;
  // A later epoch says nothing about a span that ended before the old one was last able to commit.
  const mayHaveElected = untilMs === null || untilMs >= (before.evidence?.writableMs ?? 0);
  if (after.epoch !== before.epoch) return mayHaveElected ? { ...known, hadElection: true } : known;
  const { epochSeenMs = 0, servedMs = 0 } = after.evidence ?? {};
  const isSameEpoch = untilMs !== null && epochSeenMs <= span.sinceMs && servedMs >= untilMs;
  return isSameEpoch ? { ...known, hadElection: false } : known;
}
