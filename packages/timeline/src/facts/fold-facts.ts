import { type EnsembleView, isEmbedded, type MemberView, unknownMember } from '../model/ensemble-view.ts';
import { epochOf } from '../model/epoch-of.ts';
import type { FailureKind } from '../model/event.ts';
import type { TimedEvent } from '../model/event-times.ts';
import { NO_ROUND } from '../model/round.ts';
import { configured, withDoubt, withKeeperModes } from './configuration.ts';
import { foldMember } from './fold-member.ts';
import { foldRound, isClosedPort } from './fold-round.ts';

/** Notes what the event says, and when. It draws no conclusion. */
export function foldFacts(view: EnsembleView, event: TimedEvent): EnsembleView {
  const isObservationLost = isProxyLost(event) || (event.type === 'suspended' && !isEmbedded(view));
  const next = foldStanding(view, event);
  return foldRound(view, isObservationLost ? withoutStatus(next) : next, event);
}

/** A member refuses connections while it starts, and closes all of them when it leaves its role. */
const PASSING_FAILURES: readonly FailureKind[] = ['refused', 'unreachable'];

/**
 * Whether the event should be ignored because an embedded member (one that runs in this process) reports the same facts
 * directly. Polls and other observations from outside arrive later and may be stale.
 */
export function hasBetterSource({ members }: EnsembleView, event: TimedEvent): boolean {
  const member = members.find(({ id }) => id === event.member);
  if (member === undefined || member.thread === null || event.type === 'dataSourceChanged') return false;
  if (event.type === 'modeChanged' && event.reason.code === 'statusPoll') return true;
  const isServing = member.mode !== null && member.mode !== 'looking';
  const kind = event.type === 'statusUnavailable' ? event.kind : null;
  if (kind !== null && (kind === 'not-serving' ? isServing : PASSING_FAILURES.includes(kind))) return true;
  return event.dataSource !== undefined && event.dataSource !== 'status-poll';
}

function isProxyLost(event: TimedEvent): boolean {
  if (event.type !== 'dataSourceChanged' || event.dataSource !== 'status-poll') return false;
  return event.state.name === 'failed' && event.state.reason.code === 'proxyFailed';
}

/** Makes the state of all members unknown at once. One at a time, it would look like the loss of the quorum. */
function withoutStatus(view: EnsembleView): EnsembleView {
  const unknown = { mode: null, failure: null, phase: null, vote: null, sync: null, stance: null };
  const members = view.members.map((member) => ({ ...member, ...unknown }));
  return withMembers({ ...view, round: NO_ROUND }, members);
}

function foldStanding(view: EnsembleView, event: TimedEvent): EnsembleView {
  switch (event.type) {
    case 'dataSourceChanged':
      if (event.member !== 0) return foldMembers(view, event);
      return { ...view, dataSources: { ...view.dataSources, [event.dataSource]: event.state } };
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

function doubted(view: EnsembleView, { zxids, wallMs }: TimedEvent & { type: 'treeDoubted' }): EnsembleView {
  const { otherTree, ...rest } = view;
  if (zxids === null) return otherTree === undefined ? view : rest;
  // Epochs start again with the other tree.
  const epoch = view.epoch === null ? null : Math.min(view.epoch, epochOf(zxids.found));
  return { ...rest, epoch, otherTree: { ...zxids, sinceMs: wallMs } };
}

function foldMembers(view: EnsembleView, event: TimedEvent): EnsembleView {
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
  const after = foldMember(before, event, view.epoch ?? 0);
  const reported = foldLearner(view, event);
  if (found !== undefined && after === found && reported === view) return view;
  const members = [...reported.members];
  members.splice(at < 0 ? members.length : at, found === undefined ? 0 : 1, after);
  const next = withMembers(view, members);
  // The vote of a member that has just won or started may have the epoch from before that election, or from after it.
  const isUnsettled = after.phase === 'discovery' || (after.failure !== null && isClosedPort(after.failure));
  if (view.epoch === null && event.type === 'voteSeen' && isUnsettled) return next;
  const epoch = reportedEpoch(event) ?? epochOfFollower(next, before, after);
  return epoch === null || (view.epoch ?? -1) >= epoch ? next : { ...next, epoch };
}

/**
 * Returns the established epoch that an event reveals, or null. The epoch comes from an `epochEstablished` event, or
 * from a leader's vote or zxid.
 */
function reportedEpoch(event: TimedEvent): number | null {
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
function foldLearner(view: EnsembleView, event: TimedEvent): EnsembleView {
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
