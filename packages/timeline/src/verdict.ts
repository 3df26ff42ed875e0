import type { MemberFailure, MemberView } from './ensemble-view.ts';
import type { CutLink } from './event.ts';
import { isVoter, largestGroup, neededOf, supportersOf } from './reach.ts';

export interface SilentMember {
  readonly id: number;
  readonly name: string;
  readonly failure: MemberFailure;
}

interface Count {
  readonly voters: number;
  /** Size of a quorum. */
  readonly needed: number;
  /** Members that do not answer, observers included. */
  readonly silent: readonly SilentMember[];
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
      readonly inStep: number;
    } & Count)
  /** Enough voters answer and reach each other, but there is no leader. */
  | ({ readonly kind: 'electing'; readonly answering: number } & Count)
  /** Too few voters answer or reach each other to elect a leader. */
  | ({ readonly kind: 'noQuorum'; readonly answering: number } & Count)
  /** No member answers. */
  | { readonly kind: 'unreachable'; readonly silent: readonly SilentMember[] }
  /** The servers are not one ensemble: at least one of them runs standalone, or there are several leaders. */
  | { readonly kind: 'split'; readonly standalone: readonly number[]; readonly leaders: readonly number[] };

/** Whether a member is unresponsive. A member that answers but does not serve requests does not count. */
export function isSilent(member: MemberView): member is MemberView & { failure: MemberFailure } {
  const { failure } = member;
  return failure !== null && failure.kind !== 'not-serving' && failure.kind !== 'not-whitelisted';
}

export function verdictOf(members: readonly MemberView[], cuts: readonly CutLink[] = []): Verdict {
  const heard = members.filter((member) => member.mode !== null || member.failure !== null);
  if (heard.length === 0) return { kind: 'unknown' };
  const silent = heard.filter(isSilent).map(({ id, name, failure }) => ({ id, name, failure }));
  if (silent.length === members.length) return { kind: 'unreachable', silent };
  const serving = heard.filter((member) => member.failure === null);
  const standalone = serving.filter((member) => member.mode === 'standalone');
  const leaders = serving.filter((member) => member.mode === 'leader');
  const [only] = standalone;
  if (only !== undefined && members.length === 1) return { kind: 'standalone', id: only.id, name: only.name };
  const present = heard.filter((member) => !isSilent(member));
  const voters = members.filter(isVoter).length;
  const needed = neededOf(voters);
  // Ignore leaders that cannot commit. Such a leader may be cut off without having noticed yet. Or it may belong to an
  // earlier epoch, while a quorum has already promised to follow a later leader.
  const newest = Math.max(...leaders.map(({ epoch }) => epoch ?? 0));
  const able = leaders.filter(
    (leader) =>
      (leader.epoch ?? newest) === newest &&
      supportersOf(leader, followersOf(leader, present), cuts).length >= needed,
  );
  if (standalone.length > 0 || able.length > 1) {
    return {
      kind: 'split',
      standalone: standalone.map(({ id }) => id),
      leaders: leaders.map(({ id }) => id),
    };
  }
  const count = { voters, needed, silent };
  const [leader] = able;
  if (leader !== undefined) {
    const inStep = supportersOf(leader, present, cuts).filter(
      ({ mode }) => mode === 'leader' || mode === 'follower',
    ).length;
    return { kind: 'led', leader: leader.id, leaderName: leader.name, inStep, ...count };
  }
  const answering = present.filter(isVoter).length;
  if (present.length === 0) return { kind: 'unknown' };
  const kind = largestGroup(present, cuts) >= needed ? 'electing' : 'noQuorum';
  return { kind, answering, ...count };
}

/**
 * Returns the members of `present` that may be following this leader. Excludes members that are electing, and members
 * that are joining an epoch later than this leader's.
 */
function followersOf(leader: MemberView, present: readonly MemberView[]): MemberView[] {
  return present.filter(({ thread, phase, epoch }) => {
    if (thread !== null || phase === null || phase === 'broadcast') return true;
    return phase !== 'election' && (epoch ?? -1) < (leader.epoch ?? 0);
  });
}
