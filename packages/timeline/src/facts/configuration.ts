import { type MemberView, unknownMember } from '../model/ensemble-view.ts';
import type { TimedEvent } from '../model/event-times.ts';
import { isVoter } from '../model/quorum.ts';
import { isUnanswered } from './member-facts.ts';

/** Whether an event changes only which members are known, and so says nothing about their health. */
export function isListing({ type }: TimedEvent): boolean {
  return type === 'memberListed' || type === 'memberUnlisted' || type === 'membersConfigured';
}

/** Returns the members with their roles, groups and weights, and with the configured members that are not polled. */
export function configured(
  members: readonly MemberView[],
  event: TimedEvent & { type: 'membersConfigured' },
): MemberView[] {
  const lined = event.members.flatMap(({ unpolled, ...seat }): MemberView[] => {
    const found = members.find(({ id }) => id === seat.id);
    if (unpolled === undefined) return found === undefined ? [] : [{ ...unseated(found), ...seat }];
    const isSame = found !== undefined && (found.server ?? seat.server) === seat.server;
    return [
      {
        ...(isSame ? unseated(found) : unknownMember(seat.id)),
        ...seat,
        ...unpolled,
        isPolled: false,
      },
    ];
  });
  const others = members
    .filter(({ id, isPolled }) => isPolled !== false && !lined.some((each) => each.id === id))
    .map((each) => (event.strays.includes(each.id) ? { ...unseated(each), server: null } : unseated(each)));
  return [...lined, ...others].sort((a, b) => a.id - b.id);
}

function unseated({ server: _server, group: _group, weight: _weight, ...member }: MemberView): MemberView {
  return member;
}

/** Marks the address that is presumed to have no vote, if there is one. */
export function withDoubt(members: readonly MemberView[]): readonly MemberView[] {
  const doubted = doubtedOf(members);
  if (members.every((each) => (each.isDoubted === true) === (each === doubted))) return members;
  return members.map((each) => {
    const { isDoubted: _isDoubted, ...member } = each;
    return each === doubted ? { ...member, isDoubted: true } : member;
  });
}

/**
 * Without a list of members, the given addresses are the voters. Ensembles have an odd number of these, so among an
 * even number, one that has never answered is likelier to be retired, mistyped or an observer's.
 */
function doubtedOf(members: readonly MemberView[]): MemberView | undefined {
  if (members.some(({ server, thread, role }) => server !== undefined || thread !== null || role === 'voter'))
    return undefined;
  const given = members.filter(({ role }) => role !== 'observer');
  if (given.length < 4 || given.length % 2 === 1) return undefined;
  const unheard = given.filter((each) => each.asOfMs === null && each.mode === null && isUnanswered(each));
  // The host of a member that was stopped still refuses connections.
  const doubted = unheard.find(({ failure }) => failure?.kind !== 'refused') ?? unheard[0];
  const others = given.filter((each) => each !== doubted);
  const isShown =
    others.every(({ mode, failure }) => mode === 'follower' && failure === null) ||
    others.some(({ figures }) => (figures?.followersInSync ?? 0) >= others.length);
  return isShown ? undefined : doubted;
}

const isKeeper = ({ version }: MemberView): boolean => version?.startsWith('ClickHouse Keeper') === true;

/**
 * Corrects the mode of ClickHouse Keepers in a cluster. Keeper says `standalone` whenever it is no follower and has no
 * followers: so does each observer, and a leader whose followers do not answer. Source: Keeper4LWInfo.h, `getRole`.
 */
export function withKeeperModes(members: readonly MemberView[]): readonly MemberView[] {
  const isMisnamed = (each: MemberView): boolean => each.mode === 'standalone' && isKeeper(each);
  if (members.length < 2 || !members.some(isMisnamed)) return members;
  const hasLeader = members.some(
    (each) => isKeeper(each) && each.failure === null && (each.mode === 'leader' || each.mode === 'follower'),
  );
  return members.map((member): MemberView => {
    if (!isMisnamed(member) || member.server === null) return member;
    if (member.server === undefined) return hasLeader ? { ...member, mode: 'observer' } : member;
    if (member.role === 'observer') return { ...member, mode: 'observer' };
    // Without followers, only the sole voter can commit.
    return { ...member, mode: members.filter(isVoter).length === 1 ? 'leader' : 'looking' };
  });
}
