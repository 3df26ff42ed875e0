import type { MemberView } from './ensemble-view.ts';
import { epochOf } from './epoch-of.ts';
import type { Mode, PeerState, TimelineEvent } from './event.ts';

type VoteSeen = TimelineEvent & { readonly type: 'voteSeen' };

/** Longest time between a member's vote for a new epoch and its first mode in `srvr` that still counts as normal. */
const STARTING_MS = 2_000;

const MODES: Readonly<Record<PeerState, Mode>> = {
  looking: 'looking',
  following: 'follower',
  leading: 'leader',
  observing: 'observer',
};

/**
 * Whether the member's reply on its election port shows that it is in a new epoch. A member's vote contains the old
 * epoch until a quorum has accepted the new one. The leader updates its vote once a quorum has acknowledged NEWLEADER;
 * a learner updates its vote when it receives UPTODATE.
 */
export function isEpochNew(member: MemberView, { state, vote }: VoteSeen): boolean {
  const isKnown = isOnItsWay(member) || member.stance !== null;
  return state !== 'looking' && isKnown && vote.peerEpoch > (member.epoch ?? -1);
}

/**
 * Whether the member's reply on its election port shows that it has finished an election since its previous reply. A
 * different leader or a higher round reveals this even if we never saw the member in the state LOOKING.
 */
export function isElectionNew(member: MemberView, { state, round, vote }: VoteSeen): boolean {
  if (state === 'looking') return false;
  const { phase, stance } = member;
  return phase === 'election' || (stance !== null && (stance.leader !== vote.leader || stance.round < round));
}

/**
 * Whether a poll found the member not serving only because it is starting to. Apache's members put the new epoch into
 * their vote first, and answer `srvr` with a mode a moment later. If the member elects again instead, the probe shows it.
 */
export function isAboutToServe(
  { phase, epoch, zxid, asOfMs, failure }: MemberView,
  event: TimelineEvent,
): boolean {
  const isNotServing =
    (event.type === 'statusUnavailable' && event.kind === 'not-serving') ||
    (event.type === 'modeChanged' && event.mode === 'looking');
  if (!isNotServing || phase !== 'broadcast' || failure !== null) return false;
  const isEpochOnlyVoted = epoch !== null && zxid !== null && epoch > epochOf(zxid);
  return isEpochOnlyVoted && event.wallMs - (asOfMs ?? 0) < STARTING_MS;
}

function isOnItsWay({ phase }: MemberView): boolean {
  return phase === 'election' || phase === 'discovery' || phase === 'synchronization';
}

/**
 * Updates a member from its reply on the election port. Embedded members are skipped, because they report more exact
 * events themselves.
 */
export function probed(member: MemberView, event: VoteSeen): MemberView {
  if (member.thread !== null) return member;
  const { state, round, vote } = event;
  if (state === 'looking') {
    const failure = member.failure?.kind === 'not-serving' ? member.failure : null;
    const ballot = { ...vote, round };
    return { ...member, mode: 'looking', phase: 'election', vote: ballot, sync: null, failure, stance: null };
  }
  const mode = MODES[state];
  const stance = { leader: vote.leader, round };
  // If we saw no sign of an election, assume that the member has been in its current epoch for a long time.
  const isSettled = !isOnItsWay(member) && !isElectionNew(member, event);
  if (!isSettled && !isEpochNew(member, event)) return { ...member, phase: 'discovery', vote: null, stance };
  const epoch = isSettled ? Math.max(member.epoch ?? 0, vote.peerEpoch) : vote.peerEpoch;
  const role = member.role ?? (mode === 'observer' ? ('observer' as const) : null);
  return {
    ...member,
    mode,
    phase: 'broadcast',
    vote: null,
    epoch,
    role,
    failure: null,
    asOfMs: event.wallMs,
    stance,
  };
}

/**
 * Marks a member as the leader. Called when the dashboard, connected to the member's quorum port as an observer, learns
 * that the member has established an epoch.
 */
export function tapped(
  member: MemberView,
  { epoch, wallMs }: TimelineEvent & { type: 'epochEstablished' },
): MemberView {
  // A null phase means that nothing polls the election port. Leave it null in that case, because only that polling
  // would update or clear the phase later.
  const phase = member.phase === null ? null : ('broadcast' as const);
  return { ...member, mode: 'leader', phase, vote: null, epoch, failure: null, asOfMs: wallMs };
}
