import type { MemberView } from './ensemble-view.ts';
import type { Mode, PeerState, TimelineEvent } from './event.ts';

type VoteSeen = TimelineEvent & { readonly type: 'voteSeen' };

const MODES: Readonly<Record<PeerState, Mode>> = {
  looking: 'looking',
  following: 'follower',
  leading: 'leader',
  observing: 'observer',
};

/**
 * Whether a reply to the election probe shows that the member is in a new epoch. A member's vote contains the old epoch
 * until a quorum has accepted the new one. The leader updates its vote once a quorum has acknowledged NEWLEADER; a
 * learner updates its vote when it receives UPTODATE.
 */
export function isEpochNew(member: MemberView, { state, vote }: VoteSeen): boolean {
  const isKnown = isOnItsWay(member) || member.stance !== null;
  return state !== 'looking' && isKnown && vote.peerEpoch > (member.epoch ?? -1);
}

/**
 * Whether a reply to the election probe shows that the member has finished an election since its previous reply. A
 * different leader or a higher round reveals this even if the probe never saw the member electing.
 */
export function isElectionNew(member: MemberView, { state, round, vote }: VoteSeen): boolean {
  if (state === 'looking') return false;
  const { phase, stance } = member;
  return phase === 'election' || (stance !== null && (stance.leader !== vote.leader || stance.round < round));
}

function isOnItsWay({ phase }: MemberView): boolean {
  return phase === 'election' || phase === 'discovery' || phase === 'synchronization';
}

/** Updates a member from its reply to the election probe. Skips embedded members, whose own events are more exact. */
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
  // If no election was observed, assume that the member joined its epoch long ago.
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

/** Marks a member as the leader, because its quorum port reported an established epoch to the observer tap. */
export function tapped(
  member: MemberView,
  { epoch, wallMs }: TimelineEvent & { type: 'epochEstablished' },
): MemberView {
  // Leave a null phase unset: the election probe is not running, so nothing would update or clear it later.
  const phase = member.phase === null ? null : ('broadcast' as const);
  return { ...member, mode: 'leader', phase, vote: null, epoch, failure: null, asOfMs: wallMs };
}
