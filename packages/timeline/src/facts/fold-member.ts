import { type MemberView, unknownMember } from '../model/ensemble-view.ts';
import { epochOf } from '../model/epoch-of.ts';
import type { MemberStatus } from '../model/event.ts';
import type { TimedEvent } from '../model/event-times.ts';
import type { Reason } from '../reason/reason.ts';
import { probed, tapped } from './probe.ts';

/** Notes what an event says about its own member. */
export function foldMember(member: MemberView, event: TimedEvent, latestEpoch: number): MemberView {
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
      return polled(member, event, latestEpoch);
    case 'statusUnavailable': {
      const { kind, reason, wallMs } = event;
      if (member.failure?.kind === kind && isSame(member.failure.reason, reason)) return member;
      // Ignore the failed poll if the member's disk has failed, or if the member is stopped or starting.
      if (member.failure?.kind === 'disk' || isStopped(member) || member.thread === 'starting') return member;
      const hasChanged = kind === 'not-serving' && member.thread === null;
      const mode = hasChanged ? 'looking' : member.mode;
      const sinceMs = member.failure?.sinceMs ?? wallMs;
      // This reason is given only for a member whose handshake has shown ClickHouse Keeper.
      const version = member.version ?? (reason.code === 'notInAllowList' ? 'ClickHouse Keeper' : null);
      return { ...member, mode, version, failure: { kind, reason, sinceMs } };
    }
    case 'diskFailed': {
      const { reason, wallMs: sinceMs } = event;
      return { ...member, failure: { kind: 'disk', reason, sinceMs } };
    }
    case 'modeChanged': {
      const isPolled = event.reason.code === 'statusPoll';
      // The status follows at once. Without its zxid, a new leader would seem to be a second one in the old epoch.
      if (event.askedAtMs !== undefined) return member;
      if (isStopped(member) || (isPolled && member.phase === 'election')) return member;
      const known = isPolled ? member : withHandover(member, event.reason);
      return { ...known, mode: event.mode, asOfMs: event.wallMs, failure: null };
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
    case 'dataSourceChanged':
      return withSourceState(member, event);
    case 'faultsChanged':
      return { ...member, faults: event.faults };
    case 'threadChanged':
      return foldThread(withHandover(member, event.reason), event);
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
      if (event.dataSource === 'observer-tap' && member.version !== null) return member;
      return member.zxid !== null && member.zxid >= event.zxid ? member : { ...member, zxid: event.zxid };
    default:
      return foldPart(member, event);
  }
}

function withHandover(member: MemberView, { code }: Reason): MemberView {
  // A reconfiguration that replaces the leader is a handover too.
  const isHandingOver = code === 'handedOver' || code === 'membersChanged';
  return isHandingOver === (member.isHandingOver ?? false) ? member : { ...member, isHandingOver };
}

function withSourceState(member: MemberView, event: TimedEvent & { type: 'dataSourceChanged' }): MemberView {
  const next = { ...member, dataSources: { ...member.dataSources, [event.dataSource]: event.state } };
  // For an external member, the phase and vote are known only from probing its election port. Clear them when that
  // probe stops.
  const isBlind =
    event.dataSource === 'election-probe' && event.state.name !== 'on' && member.thread === null;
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

function polled(
  member: MemberView,
  event: TimedEvent & { type: 'statusPolled' },
  latestEpoch: number,
): MemberView {
  if (isStopped(member)) return member;
  const status = {
    ...fromStatus(event.status, member.sessions),
    ...(member.isShared === true ? NO_FIGURES : {}),
  };
  const isOwn = member.thread !== null && member.mode !== null;
  const isLooking = !isOwn && mayPredateVote(member, event, latestEpoch);
  const mode = isOwn || isLooking ? member.mode : status.mode;
  const phase = isOwn || isLooking || member.phase === null ? member.phase : 'broadcast';
  const zxid = isOwn ? Math.max(member.zxid ?? 0, status.zxid) : status.zxid;
  const reportsEpoch = !isOwn && mode !== 'standalone' && event.status.hasPlainZxid !== true;
  const epoch = reportsEpoch ? epochOf(zxid) : member.epoch;
  const role = member.role ?? (mode === 'observer' ? ('observer' as const) : null);
  return { ...member, ...status, mode, phase, zxid, epoch, role, asOfMs: event.wallMs, failure: null };
}

/**
 * Whether a status may be from before the election that the probe has shown while it was under way. It is not if the
 * previous status showed that election, or if a later epoch than that of the vote has begun.
 */
function mayPredateVote(
  { phase, failure, votedAtMs = 0, votedEpoch = 0 }: MemberView,
  { askedAtMs = 0, status }: TimedEvent & { type: 'statusPolled' },
  latestEpoch: number,
): boolean {
  const hasCrossed = phase === 'election' && askedAtMs <= votedAtMs;
  return (
    hasCrossed && failure?.kind !== 'not-serving' && Math.max(latestEpoch, epochOf(status.zxid)) <= votedEpoch
  );
}

/** Whether the member's thread is killed or paused. Events that still arrive from it are stale. */
function isStopped({ thread }: MemberView): boolean {
  return thread === 'killed' || thread === 'paused';
}

function foldThread(member: MemberView, event: TimedEvent & { type: 'threadChanged' }): MemberView {
  const { state, untilMs: pausedUntilMs, reason, wallMs: sinceMs } = event;
  const next = { ...member, thread: state, pausedUntilMs };
  if (state === 'paused') return { ...next, failure: { kind: 'paused', reason, sinceMs } };
  if (state === 'killed') {
    const failure = { kind: 'killed', reason, sinceMs } as const;
    return { ...next, failure, phase: null, vote: null, sync: null, connections: 0, faults: [] };
  }
  if (state === 'starting') return { ...next, failure: null, mode: 'looking', phase: null };
  return isStopped(member) ? { ...next, failure: null } : next;
}

/** Applies the events that change a member's Zab phase or vote. */
function foldPart(member: MemberView, event: TimedEvent): MemberView {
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
      if (event.dataSource !== undefined) return tapped(member, event);
      return { ...member, phase: 'broadcast', epoch: event.epoch };
    case 'roleEnded':
      return { ...withHandover(member, event.reason), phase: 'election', vote: null, sync: null };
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
