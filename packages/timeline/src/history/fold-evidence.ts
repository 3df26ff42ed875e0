import { isStray } from '../facts/member-facts.ts';
import { type EnsembleView, isEmbedded } from '../model/ensemble-view.ts';
import { epochOf } from '../model/epoch-of.ts';
import { clamp, type TimedEvent } from '../model/event-times.ts';
import type { Evidence, MemberEvidence } from '../model/evidence.ts';
import { hasQuorum } from '../model/verdict.ts';
import { HUNG_MS, READ_MS, STEADY_MS } from '../model/waiting-times.ts';

/** Adds what an event proves about external members. `after` is the view with the event applied to the members. */
export function foldEvidence(before: EnsembleView, after: EnsembleView, event: TimedEvent): EnsembleView {
  if (isEmbedded(after)) {
    const { evidence, unobserved: _unobserved, ...rest } = after;
    return evidence === undefined ? after : rest;
  }
  if (after.evidence === undefined && hasQuorum(after.verdict) !== true) return after;
  const { askedMs } = event.times;
  let known = after.evidence ?? firstEvidence(askedMs);
  if (after.epoch !== before.epoch) known = { ...known, epochAskedMs: askedMs, epochSeenMs: event.wallMs };
  const next = withEvent(withLeader(known, before, after, event), before, after, event);
  const evidence = next.zxid > known.zxid ? withFlow(next, known.zxid, event.wallMs) : next;
  return evidence === after.evidence ? after : { ...after, evidence };
}

/**
 * A reading that is late, as on a busy machine, continues the flow if it shows a transaction for each one missed.
 * A new epoch starts a new flow, because an election raises the zxid without any write.
 */
function withFlow(evidence: Evidence, fromZxid: number, untilMs: number): Evidence {
  const { zxid } = evidence;
  const flow = epochOf(zxid) === epochOf(fromZxid) ? evidence.flow : undefined;
  const allowedMs = clamp((zxid - fromZxid) * READ_MS, STEADY_MS, 2 * STEADY_MS);
  const sinceMs = flow !== undefined && untilMs - flow.untilMs <= allowedMs ? flow.sinceMs : untilMs;
  return { ...evidence, flow: { sinceMs, untilMs } };
}

function firstEvidence(servedMs: number): Evidence {
  const nothing = { leader: null, leaderSilentMs: null, zxid: 0, members: {}, outage: null };
  return {
    ...nothing,
    epochAskedMs: servedMs,
    epochSeenMs: servedMs,
    servedMs,
    writableMs: servedMs - HUNG_MS,
  };
}

function withLeader(
  evidence: Evidence,
  before: EnsembleView,
  after: EnsembleView,
  event: TimedEvent,
): Evidence {
  const { verdict, epoch } = after;
  // An id moves to another server when ids are replaced by server ids.
  const isRelisted = event.type === 'memberListed' && event.member === evidence.leader;
  const isReplaced =
    epoch !== before.epoch || isRelisted || (before.gap !== null && hasQuorum(verdict) === true);
  const seen = after.members.find(({ id }) => verdict.kind === 'led' && id === verdict.leader);
  const isCurrent = seen !== undefined && (seen.epoch ?? epoch) === epoch;
  const leader = isCurrent ? seen.id : isReplaced ? null : evidence.leader;
  return leader === evidence.leader ? evidence : { ...evidence, leader, leaderSilentMs: null };
}

function withEvent(
  evidence: Evidence,
  before: EnsembleView,
  after: EnsembleView,
  event: TimedEvent,
): Evidence {
  const { member: id } = event;
  const { askedMs, sinceMs } = event.times;
  const known = evidence.members[id];
  switch (event.type) {
    case 'statusPolled':
      return withStatus(evidence, before, after, event);
    case 'zxidSeen':
      if (known?.isServing !== true || epochOf(event.zxid) > (after.epoch ?? 0)) return evidence;
      return withMember(withZxid(evidence, known, event.zxid), id, { ...known, askedMs });
    case 'sessionSilent':
      return withMember(withSilence(evidence, id, sinceMs), id, known?.isServing === false ? known : null);
    case 'statusUnavailable': {
      const isAbsent =
        event.askedAtMs !== undefined && (event.kind === 'refused' || event.kind === 'not-serving');
      return withMember(
        withSilence(evidence, id, sinceMs),
        id,
        isAbsent ? { isServing: false, askedMs } : null,
      );
    }
    case 'electionMeasured':
      return known?.isServing ? withMember(evidence, id, { ...known, figures: event.figures }) : evidence;
    case 'writeAcknowledged':
      // During an outage, the write may belong to an epoch that no poll has shown yet.
      return before.verdict.kind === 'led' && evidence.leaderSilentMs === null
        ? writable(evidence, askedMs)
        : evidence;
    case 'suspended':
      return { ...evidence, members: {} };
    case 'treeDoubted':
      return { ...evidence, zxid: 0, members: {} };
    default:
      return evidence;
  }
}

function withStatus(
  evidence: Evidence,
  before: EnsembleView,
  after: EnsembleView,
  event: TimedEvent & { type: 'statusPolled' },
): Evidence {
  const { member: id, status, wallMs } = event;
  const { askedMs, earliestMs } = event.times;
  const isApart = after.members.some((each) => each.id === id && isStray(each, after.members));
  if (status.mode === 'read-only' || isApart) return withMember(evidence, id, { isServing: false, askedMs });
  const known = evidence.members[id];
  const isSameRole =
    known?.isServing === true && before.members.some((each) => each.id === id && each.mode === status.mode);
  const role = isSameRole ? known : { isServing: true as const, sinceMs: wallMs };
  const mayHaveRejoined = event.isUnbroken !== true && after.verdict.kind === 'leaderUnseen';
  const risen = (mayHaveRejoined ? withDoubtfulZxid : withZxid)(evidence, known, status.zxid);
  const next = withMember(risen, id, { ...role, askedMs });
  if (id === evidence.leader && status.mode === 'leader')
    return { ...served(next, askedMs), leaderSilentMs: null };
  // A follower's zxid shows a new epoch only after a write, but an election would have closed our session.
  const hasStayed =
    event.isUnbroken === true && earliestMs <= next.servedMs + 1 && after.verdict.kind !== 'led';
  return hasStayed || status.mode === 'standalone' ? served(next, askedMs) : next;
}

/** A zxid that nobody has shown before was committed after the member's previous answer. */
function withZxid(evidence: Evidence, previous: MemberEvidence | undefined, zxid: number): Evidence {
  if (zxid <= evidence.zxid) return evidence;
  if (previous?.isServing !== true) return { ...evidence, zxid };
  const next = { ...served(evidence, previous.askedMs), zxid };
  return epochOf(zxid) === epochOf(evidence.zxid) ? writable(next, previous.askedMs) : next;
}

/** A new leader commits what the old one had proposed, so the last rise of an epoch proves nothing. The one before does. */
function withDoubtfulZxid(evidence: Evidence, previous: MemberEvidence | undefined, zxid: number): Evidence {
  const isRise = zxid > evidence.zxid && epochOf(zxid) === epochOf(evidence.zxid);
  if (!isRise || previous?.isServing !== true) return withZxid(evidence, previous, zxid);
  const { roseAfterMs } = evidence;
  const proven = roseAfterMs === undefined ? evidence : writable(served(evidence, roseAfterMs), roseAfterMs);
  return { ...proven, zxid, roseAfterMs: previous.askedMs };
}

function served(evidence: Evidence, atMs: number): Evidence {
  return { ...writable(evidence, atMs - HUNG_MS), servedMs: Math.max(evidence.servedMs, atMs) };
}

function writable(evidence: Evidence, atMs: number): Evidence {
  return atMs > evidence.writableMs ? { ...evidence, writableMs: atMs } : evidence;
}

function withSilence(evidence: Evidence, id: number, sinceMs: number): Evidence {
  return id === evidence.leader && evidence.leaderSilentMs === null
    ? { ...evidence, leaderSilentMs: sinceMs }
    : evidence;
}

function withMember(evidence: Evidence, id: number, next: MemberEvidence | null): Evidence {
  const { [id]: known = null, ...others } = evidence.members;
  if (known === next) return evidence;
  return { ...evidence, members: next === null ? others : { ...others, [id]: next } };
}
