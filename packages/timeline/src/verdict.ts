import type { MemberFailure, MemberView } from './ensemble-view.ts';
import type { CutLink } from './event.ts';
import { isVoter, Quorum } from './quorum.ts';
import { marginOfNext, supportersOf } from './reach.ts';
import { knownMarginOf, type StoppableMember } from './stop-safety.ts';

export interface SilentMember {
  readonly id: number;
  readonly name: string;
  readonly failure: MemberFailure;
}

interface Count {
  readonly voters: number;
  /** Size of the smallest quorum. */
  readonly needed: number;
  /** Set if groups or weights decide the quorum, so that not every `needed` voters form one. */
  readonly isWeighted?: true;
  /** Voters whose mode is unknown, for example because they are not observed; absent if there are none. */
  readonly unobserved?: number;
  /** Members that do not answer, observers included. */
  readonly silent: readonly SilentMember[];
}

interface Serving {
  readonly inStep: number;
  /** Read it with `marginOf`. Present only if it may differ from `inStep - needed`. */
  readonly margin?: number | null;
}

interface Leaderless {
  /** Set if the unobserved voters could have a quorum of their own, so that the verdict may be true only of the rest. */
  readonly isUncertain?: true;
}

/** Overall health of the ensemble, as data that the page renders as a sentence. */
export type Verdict =
  /** No member has answered or failed yet. */
  | { readonly kind: 'unknown' }
  /** A single standalone server that serves. */
  | { readonly kind: 'standalone'; readonly id: number; readonly name: string }
  /** A leader serves; `inStep` voters are in sync, the leader included. */
  | ({
      readonly kind: 'led';
      readonly leader: number;
      readonly leaderName: string;
    } & Serving &
      Count)
  /** Members serve as followers or observers, which proves a leader, but no member is seen to lead. */
  | ({ readonly kind: 'leaderUnseen' } & Serving & Leaderless & Count)
  /** Enough voters answer and reach each other, but there is no leader. */
  | ({ readonly kind: 'electing'; readonly answering: number } & Leaderless & Count)
  /** Too few voters answer or reach each other to elect a leader. */
  | ({ readonly kind: 'noQuorum'; readonly answering: number } & Leaderless & Count)
  /** No member answers. */
  | ({ readonly kind: 'unreachable'; readonly silent: readonly SilentMember[] } & Leaderless)
  /** The servers are not one ensemble: at least one of them runs standalone, or there are several leaders. */
  | { readonly kind: 'split'; readonly standalone: readonly number[]; readonly leaders: readonly number[] };

/** Whether a member is unresponsive. A member that answers but does not serve requests does not count. */
export function isSilent(member: MemberView): member is MemberView & { failure: MemberFailure } {
  const { failure } = member;
  return failure !== null && failure.kind !== 'not-serving' && failure.kind !== 'not-whitelisted';
}

/**
 * Whether a member does not answer, and nothing shows that it is down. A timeout or a missing route may be the fault of
 * our own network.
 */
export function isUnreachable({ failure, thread }: MemberView): boolean {
  if (failure === null || thread !== null || failure.isConfirmed === true) return false;
  const { kind, reason, isDisputed = false } = failure;
  if (reason.code === 'unheardByLeader') return false;
  return kind === 'timeout' || kind === 'unreachable' || isDisputed;
}

/** Whether a member is known only from the configuration. */
export function isUnobserved({ isPolled, mode, failure }: MemberView): boolean {
  return isPolled === false && mode === null && failure === null;
}

/** Returns `up` if a member answers, `down` on evidence that it does not run or serve, and otherwise `unknown`. */
export function stateOf(member: MemberView): StoppableMember['state'] {
  if (isSilent(member)) return isUnreachable(member) ? 'unknown' : 'down';
  return member.mode === null && member.failure === null ? 'unknown' : 'up';
}

export function verdictOf(members: readonly MemberView[], cuts: readonly CutLink[] = []): Verdict {
  const heard = members.filter((member) => member.mode !== null || member.failure !== null);
  if (heard.length === 0) return { kind: 'unknown' };
  const silent = heard.filter(isSilent).map(({ id, name, failure }) => ({ id, name, failure }));
  const quorum = new Quorum(members);
  const open = members.filter((each) => isVoter(each) && mayServeUnseen(each));
  // Without a configuration, an observer's address may be all that is known.
  const doubt = quorum.holds(open) || members.every(mayServeUnseen) ? { isUncertain: true as const } : {};
  if (members.every((each) => isSilent(each) || isUnobserved(each)))
    return { kind: 'unreachable', silent, ...doubt };
  const serving = heard.filter((member) => member.failure === null);
  const standalone = serving.filter((member) => member.mode === 'standalone');
  // A follower in a later epoch proves that a leader is deposed, whatever that leader last said.
  const followed = Math.max(0, ...serving.filter(isFollowing).map(({ epoch }) => epoch ?? 0));
  const leaders = serving.filter(({ mode, epoch }) => mode === 'leader' && (epoch ?? followed) >= followed);
  const [only] = standalone;
  if (only !== undefined && members.length === 1) return { kind: 'standalone', id: only.id, name: only.name };
  const present = heard.filter((member) => !isSilent(member));
  // Ignore leaders that cannot commit. Such a leader may be cut off without having noticed yet. Or it may belong to an
  // earlier epoch, while a quorum has already promised to follow a later leader.
  const newest = Math.max(...leaders.map(({ epoch }) => epoch ?? 0));
  const able = leaders.filter(
    (leader) =>
      (leader.epoch ?? newest) === newest &&
      quorum.holds(supportersOf(leader, [...followersOf(leader, present), ...open], cuts)),
  );
  if (standalone.length > 0 || able.length > 1) {
    return {
      kind: 'split',
      standalone: standalone.map(({ id }) => id),
      leaders: leaders.map(({ id }) => id),
    };
  }
  const unobserved = open.filter((each) => stateOf(each) !== 'down').length;
  const count: Count = {
    voters: quorum.voters,
    needed: quorum.needed,
    ...(quorum.isWeighted ? { isWeighted: true } : {}),
    ...(unobserved > 0 ? { unobserved } : {}),
    silent,
  };
  const marginUnder = (leader: number | null): number | null => {
    const stoppable = members.map((each) => ({ ...each, state: stateOf(each) }));
    return knownMarginOf({ members: stoppable, cuts, leader, isLeaderUnseen: leader === null });
  };
  const [leader] = able;
  if (leader !== undefined) {
    const inStep = supportersOf(leader, present, cuts).filter(
      ({ mode }) => mode === 'leader' || mode === 'follower',
    ).length;
    const margin = quorum.isWeighted || unobserved > 0 ? { margin: marginUnder(leader.id) } : {};
    return { kind: 'led', leader: leader.id, leaderName: leader.name, inStep, ...margin, ...count };
  }
  const following = leaders.length === 0 ? serving.filter(isFollowing) : [];
  const isProven = following.some(({ doubtedUntilMs }) => doubtedUntilMs === undefined);
  // The followers may have lost their leader without noticing, or follow one that is out of our sight.
  const isPossible = following.length > 0 && open.length > 0 && quorum.holds([...following, ...open]);
  if (isProven || isPossible) {
    const inStep = serving.filter((each) => isVoter(each) && each.mode === 'follower').length;
    const certainty = isProven ? { margin: marginUnder(null) } : { margin: null, isUncertain: true as const };
    return { kind: 'leaderUnseen', inStep, ...certainty, ...count };
  }
  if (present.length === 0) return { kind: 'unknown' };
  const kind = marginOfNext(quorum, [...present, ...open], cuts) >= 0 ? 'electing' : 'noQuorum';
  return { kind, answering: present.filter(isVoter).length, ...doubt, ...count };
}

/** Whether a member may serve without our seeing it. One that the leader found missing may have come back since. */
function mayServeUnseen(member: MemberView): boolean {
  if (isSilent(member)) return isUnreachable(member) || member.failure.isConfirmed === true;
  return member.mode === null && member.thread === null;
}

/** A follower or observer stops serving when it loses its leader. Embedded members need no such conclusion. */
function isFollowing({ mode, thread, phase }: MemberView): boolean {
  const isSettled = thread === null && (phase === null || phase === 'broadcast');
  return (mode === 'follower' || mode === 'observer') && isSettled;
}

/**
 * Returns the members of `present` that may be following this leader. Excludes members that are electing, and members
 * that are joining or have joined an epoch later than this leader's.
 */
function followersOf(leader: MemberView, present: readonly MemberView[]): MemberView[] {
  return present.filter(({ thread, mode, phase, epoch }) => {
    if (thread !== null || (phase === null && mode !== 'looking')) return true;
    if (phase === 'broadcast') return (epoch ?? -1) <= (leader.epoch ?? Number.POSITIVE_INFINITY);
    return phase !== 'election' && (epoch ?? -1) < (leader.epoch ?? 0);
  });
}
