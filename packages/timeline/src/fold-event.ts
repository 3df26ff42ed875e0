import { type EnsembleView, isEmbedded, type MemberView, unknownMember } from './ensemble-view.ts';
import { epochOf } from './epoch-of.ts';
import type { FailureKind, MemberStatus, TimelineEvent } from './event.ts';
import { configured, withDoubt, withKeeperModes } from './fold-configuration.ts';
import { foldEvidence } from './fold-evidence.ts';
import { foldFailovers } from './fold-failover.ts';
import { foldGap } from './fold-gap.ts';
import { foldOutageBounds } from './fold-outage-bounds.ts';
import { probed, tapped } from './fold-probe.ts';
import { foldSilence } from './fold-silence.ts';
import { foldUnobserved } from './fold-unobserved.ts';
import { judge } from './judge.ts';
import { type ReleasedEvent, withReason } from './reason/read-released.ts';
import type { Reason } from './reason/reason.ts';
import { foldRound, NO_ROUND } from './round.ts';
import { foldChanges } from './state-changes.ts';

/** English text for the reason code `statusPoll`, which means that a member's mode was found by polling. */
export const POLLED_MODE = 'status poll';

/**
 * Returns the view after one more event. The old view is not changed, and unchanged parts are shared with it,
 * so readers can compare by identity. An event that changes nothing returns the same view.
 */
export function foldEvent(view: EnsembleView, given: TimelineEvent | ReleasedEvent): EnsembleView {
  const event = withReason(given);
  if (isToldBetter(view, event)) return view;
  return foldHistory(view, judge(view, foldFacts(view, event)), event);
}

/** Notes what the event says, and when. It draws no conclusion. */
function foldFacts(view: EnsembleView, event: TimelineEvent): EnsembleView {
  const isSightLost = isProxyLost(event) || (event.type === 'suspended' && !isEmbedded(view));
  const next = foldStanding(view, event);
  return foldRound(view, isSightLost ? withoutStatus(next) : next, event);
}

/** Records the judged view. Each step writes its own part, and reads only the parts above it. */
function foldHistory(view: EnsembleView, judged: EnsembleView, event: TimelineEvent): EnsembleView {
  let next = foldChanges(view, judged, event);
  next = foldEvidence(view, next, event);
  next = foldOutageBounds(view, foldGap(view, next, event), event);
  next = foldSilence(view, next, event);
  next = foldUnobserved(view, next, event);
  const failovers = foldFailovers(view, next, event);
  if (failovers === next.failovers) return next;
  return {
    ...next,
    failovers,
    lastFailoverId: Math.max(next.lastFailoverId ?? 0, failovers.at(-1)?.id ?? 0),
  };
}

/** A member refuses connections while it starts, and closes all of them when it leaves its role. */
const PASSING_FAILURES: readonly FailureKind[] = ['refused', 'unreachable'];

/**
 * Whether the event should be ignored because an embedded member (one that runs in this process) reports the same facts
 * directly. Polls and other observations from outside arrive later and may be stale.
 */
function isToldBetter({ members }: EnsembleView, event: TimelineEvent): boolean {
  const member = members.find(({ id }) => id === event.member);
  if (member === undefined || member.thread === null || event.type === 'meansChanged') return false;
  if (event.type === 'modeChanged' && event.reason.code === 'statusPoll') return true;
  const isServing = member.mode !== null && member.mode !== 'looking';
  const kind = event.type === 'statusUnavailable' ? event.kind : null;
  if (kind !== null && (kind === 'not-serving' ? isServing : PASSING_FAILURES.includes(kind))) return true;
  return event.means !== undefined && event.means !== 'status-poll';
}

function isProxyLost(event: TimelineEvent): boolean {
  if (event.type !== 'meansChanged' || event.means !== 'status-poll') return false;
  return event.state.name === 'failed' && event.state.reason.code === 'proxyFailed';
}

/** Makes the state of all members unknown at once. One at a time, it would look like the loss of the quorum. */
function withoutStatus(view: EnsembleView): EnsembleView {
  const unknown = { mode: null, failure: null, phase: null, vote: null, sync: null, stance: null };
  const members = view.members.map((member) => ({ ...member, ...unknown }));
  return withMembers({ ...view, round: NO_ROUND }, members);
}

function foldStanding(view: EnsembleView, event: TimelineEvent): EnsembleView {
  switch (event.type) {
    case 'meansChanged':
      if (event.member !== 0) return foldMembers(view, event);
      return { ...view, means: { ...view.means, [event.means]: event.state } };
    case 'linksChanged':
      return { ...view, cuts: event.cuts };
    case 'membersConfigured':
      return withMembers(view, configured(view.members, event));
    case 'suspended': {
      const { forMs, hasSlept, wallMs, atMs } = event;
      return { ...view, suspension: { sinceMs: wallMs - forMs, untilAtMs: atMs, forMs, hasSlept } };
    }
    case 'sessionSilent':
    case 'electionMeasured':
      return view;
    case 'treeDoubted':
      return doubted(view, event);
    case 'canaryChanged': {
      const { enabled, path } = event;
      return { ...view, canary: { enabled, path, lastAckMs: null, latencyMs: null } };
    }
    case 'writeAcknowledged': {
      if (view.canary === null) return view;
      const latencyMs = event.atMs - event.sentAtMs;
      return { ...view, canary: { ...view.canary, lastAckMs: event.wallMs, latencyMs } };
    }
    default:
      return foldMembers(view, event);
  }
}

function doubted(
  view: EnsembleView,
  { zxids, wallMs }: TimelineEvent & { type: 'treeDoubted' },
): EnsembleView {
  const { otherTree, ...rest } = view;
  if (zxids === null) return otherTree === undefined ? view : rest;
  // Epochs start again with the other tree.
  const epoch = view.epoch === null ? null : Math.min(view.epoch, epochOf(zxids.found));
  return { ...rest, epoch, otherTree: { ...zxids, sinceMs: wallMs } };
}

function foldMembers(view: EnsembleView, event: TimelineEvent): EnsembleView {
  const at = view.members.findIndex((member) => member.id >= event.member);
  const found = at >= 0 && view.members[at]?.id === event.member ? view.members[at] : undefined;
  if (event.type === 'memberUnlisted') {
    if (found === undefined) return view;
    return withMembers(
      view,
      view.members.filter((member) => member !== found),
    );
  }
  const before = found ?? unknownMember(event.member);
  const after = foldMember(before, event);
  const told = foldLearner(view, event);
  if (found !== undefined && after === found && told === view) return view;
  const members = [...told.members];
  members.splice(at < 0 ? members.length : at, found === undefined ? 0 : 1, after);
  const next = withMembers(view, members);
  const epoch = epochTold(event) ?? epochOfFollower(next, before, after);
  return epoch === null || (view.epoch ?? -1) >= epoch ? next : { ...next, epoch };
}

/**
 * Returns the established epoch that an event reveals, or null. The epoch comes from an `epochEstablished` event, or
 * from a leader's vote or zxid.
 */
function epochTold(event: TimelineEvent): number | null {
  if (event.type === 'epochEstablished') return event.epoch;
  if (event.type === 'voteSeen' && event.state === 'leading') return event.vote.peerEpoch;
  const isLeaders =
    event.type === 'statusPolled' && event.status.mode === 'leader' && event.status.hasPlainZxid !== true;
  return isLeaders ? epochOf(event.status.zxid) : null;
}

/**
 * Returns the epoch that a follower's zxid reveals, or null. A follower keeps the zxid of
 * an earlier epoch until the next transaction, so the first epoch is taken only from a zxid that has just risen.
 */
function epochOfFollower({ epoch }: EnsembleView, before: MemberView, after: MemberView): number | null {
  if (after.thread !== null || after.epoch === null || after.zxid === null) return null;
  if (after.failure !== null || (after.mode !== 'follower' && after.mode !== 'observer')) return null;
  return epoch !== null || after.zxid > (before.zxid ?? after.zxid) ? epochOf(after.zxid) : null;
}

function withMembers(view: EnsembleView, given: readonly MemberView[]): EnsembleView {
  return given === view.members ? view : { ...view, members: withDoubt(withKeeperModes(given)) };
}

/** Applies what a leader reports about a learner to the view of that learner. */
function foldLearner(view: EnsembleView, event: TimelineEvent): EnsembleView {
  if (event.type !== 'learnerSyncing' && event.type !== 'learnerSynced' && event.type !== 'learnerLost')
    return view;
  const members = view.members.map((member) => {
    if (member.id !== event.learner || member.id === event.member) return member;
    if (event.type === 'learnerLost') return { ...member, sync: null };
    if (event.type === 'learnerSynced')
      return member.sync === null ? member : { ...member, sync: { ...member.sync, done: true } };
    const sync = { how: event.how, txns: event.txns, done: false };
    // The leader's events may arrive after the learner's. If the learner is already in the broadcast phase, keep it.
    const phase = member.phase === 'broadcast' ? member.phase : ('synchronization' as const);
    return { ...member, sync, phase };
  });
  return { ...view, members };
}

function foldMember(member: MemberView, event: TimelineEvent): MemberView {
  switch (event.type) {
    case 'memberListed': {
      // An id moves to another server when ids are replaced by server ids.
      const isOther = member.address !== '' && member.address !== event.address && member.thread === null;
      const { isPolled: _isPolled, ...known } = isOther ? unknownMember(member.id) : member;
      const { name, address, role = known.role } = event;
      return { ...known, name, address, listed: true, role };
    }
    case 'addressShared':
      return { ...member, isShared: event.isShared, ...NO_FIGURES };
    case 'statusPolled':
      return polled(member, event);
    case 'statusUnavailable': {
      const { kind, cause, reason, wallMs } = event;
      if (member.failure?.kind === kind && isSame(member.failure.reason, reason)) return member;
      // Ignore the failed poll if the member's disk has failed, or if the member is stopped or starting.
      if (member.failure?.kind === 'disk' || isStopped(member) || member.thread === 'starting') return member;
      const isNews = kind === 'not-serving' && member.thread === null;
      const mode = isNews ? 'looking' : member.mode;
      const sinceMs = member.failure?.sinceMs ?? wallMs;
      return { ...member, mode, failure: { kind, cause, reason, sinceMs } };
    }
    case 'diskFailed': {
      const { cause, reason, wallMs: sinceMs } = event;
      return { ...member, failure: { kind: 'disk', cause, reason, sinceMs } };
    }
    case 'modeChanged': {
      const isPolled = event.reason.code === 'statusPoll';
      // The status follows at once. Without its zxid, a new leader would seem to be a second one in the old epoch.
      if (event.askedAtMs !== undefined) return member;
      if (isStopped(member) || (isPolled && member.phase === 'election')) return member;
      return { ...member, mode: event.mode, asOfMs: event.wallMs, failure: null };
    }
    case 'zxidSeen': {
      const zxid = Math.max(member.zxid ?? 0, event.zxid);
      if (zxid === member.zxid || member.mode === null || member.failure?.kind === 'not-serving')
        return member;
      if (member.epoch === null || member.thread !== null || epochOf(zxid) <= member.epoch)
        return { ...member, zxid };
      // Only a status can show whether a former leader also leads the later epoch.
      return member.mode === 'leader' ? member : { ...member, zxid, epoch: epochOf(zxid) };
    }
    case 'voteSeen':
      return probed(member, event);
    case 'meansChanged':
      return withSourceState(member, event);
    case 'faultsChanged':
      return { ...member, faults: event.faults };
    case 'threadChanged':
      return foldThread(member, event);
    case 'connectionOpened':
      return counted(member, 'connections', 1);
    case 'connectionClosed':
      return counted(member, 'connections', -1);
    case 'sessionOpened':
      return event.cause === 'created' ? counted(member, 'sessions', 1) : member;
    case 'sessionClosed':
      return counted(member, 'sessions', -1);
    case 'committed':
      // The zxids of polled members are read together. A newer one from the tap would make the others seem to lag.
      if (event.means === 'observer-tap' && member.version !== null) return member;
      return member.zxid !== null && member.zxid >= event.zxid ? member : { ...member, zxid: event.zxid };
    default:
      return foldPart(member, event);
  }
}

function withSourceState(member: MemberView, event: TimelineEvent & { type: 'meansChanged' }): MemberView {
  const next = { ...member, means: { ...member.means, [event.means]: event.state } };
  // For an external member, the phase and vote are known only from probing its election port. Clear them when that
  // probe stops.
  const isBlind = event.means === 'election-probe' && event.state.name !== 'on' && member.thread === null;
  return isBlind ? { ...next, phase: null, vote: null, stance: null } : next;
}

/** The figures that belong to one server, and so are unknown at an address that several servers share. */
const NO_FIGURES = {
  latencyMs: null,
  connections: null,
  outstanding: null,
  received: null,
  sent: null,
  sessions: null,
  uptimeMs: null,
  answerMs: null,
  figures: null,
} as const;

function polled(member: MemberView, event: TimelineEvent & { type: 'statusPolled' }): MemberView {
  if (isStopped(member)) return member;
  const status = {
    ...fromStatus(event.status, member.sessions),
    ...(member.isShared === true ? NO_FIGURES : {}),
  };
  const isOwn = member.thread !== null && member.mode !== null;
  // If a probe of the election port has just shown that the member is electing, ignore the older, polled mode.
  const isLooking =
    !isOwn && member.phase === 'election' && (event.askedAtMs ?? 0) <= (member.votedAtMs ?? 0);
  const mode = isOwn || isLooking ? member.mode : status.mode;
  const phase = isOwn || isLooking || member.phase === null ? member.phase : 'broadcast';
  const zxid = isOwn ? Math.max(member.zxid ?? 0, status.zxid) : status.zxid;
  const tellsEpoch = !isOwn && mode !== 'standalone' && event.status.hasPlainZxid !== true;
  const epoch = tellsEpoch ? epochOf(zxid) : member.epoch;
  const role = member.role ?? (mode === 'observer' ? ('observer' as const) : null);
  return { ...member, ...status, mode, phase, zxid, epoch, role, asOfMs: event.wallMs, failure: null };
}

/** Whether the member's thread is killed or paused. Events that still arrive from it are stale. */
function isStopped({ thread }: MemberView): boolean {
  return thread === 'killed' || thread === 'paused';
}

function foldThread(member: MemberView, event: TimelineEvent & { type: 'threadChanged' }): MemberView {
  const { state, untilMs: pausedUntilMs, detail: cause, reason, wallMs: sinceMs } = event;
  const next = { ...member, thread: state, pausedUntilMs };
  if (state === 'paused') return { ...next, failure: { kind: 'paused', cause, reason, sinceMs } };
  if (state === 'killed') {
    const failure = { kind: 'killed', cause, reason, sinceMs } as const;
    return { ...next, failure, phase: null, vote: null, sync: null, connections: 0, faults: [] };
  }
  if (state === 'starting') return { ...next, failure: null, mode: 'looking', phase: null };
  return isStopped(member) ? { ...next, failure: null } : next;
}

/** Applies the events that change a member's Zab phase or vote. */
function foldPart(member: MemberView, event: TimelineEvent): MemberView {
  switch (event.type) {
    case 'electionStarted':
      return { ...member, phase: 'election', vote: null, sync: null };
    case 'voteSent':
      if (member.phase !== 'election') return member;
      return { ...member, vote: { ...event.vote, round: event.round } };
    case 'elected':
      return { ...member, phase: 'discovery', vote: null };
    case 'learnerSyncing':
      return member.phase === 'discovery' ? { ...member, phase: 'synchronization' } : member;
    case 'epochEstablished':
      if (event.means !== undefined) return tapped(member, event);
      return { ...member, phase: 'broadcast', epoch: event.epoch };
    case 'roleEnded':
      return { ...member, phase: 'election', vote: null, sync: null };
    default:
      return member;
  }
}

/** Increments or decrements a member's count of connections or sessions; an unknown (null) count stays unknown. */
function counted(member: MemberView, field: 'connections' | 'sessions', by: 1 | -1): MemberView {
  const value = member[field];
  return value === null ? member : { ...member, [field]: Math.max(0, value + by) };
}

function fromStatus(status: MemberStatus, sessions: number | null) {
  const { version, mode, zxid, latencyMs, connections, outstanding, nodeCount, received, sent } = status;
  return {
    version,
    mode,
    zxid,
    latencyMs,
    connections,
    outstanding,
    nodeCount,
    received,
    sent,
    sessions: status.sessions ?? sessions,
    uptimeMs: status.uptimeMs ?? null,
    answerMs: status.answerMs ?? null,
    figures: status.figures ?? null,
  };
}

function isSame(one: Reason, other: Reason): boolean {
  return JSON.stringify(one) === JSON.stringify(other);
}
