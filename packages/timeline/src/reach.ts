import type { CutLink, Mode, ThreadState } from './event.ts';

/**
 * The fields of a member that decide whether it can be part of a quorum. Both this package's `MemberView` and the API's
 * `MemberView` have these fields.
 */
export interface Standing {
  readonly id: number;
  readonly role: 'voter' | 'observer' | null;
  readonly mode: Mode | null;
  readonly thread: ThreadState | null;
}

/** Whether a member votes. An unknown role counts as a voter, so that the quorum size is never underestimated. */
export function isVoter(member: { readonly role: 'voter' | 'observer' | null }): boolean {
  return member.role !== 'observer';
}

/** Returns the size of a majority. */
export function neededOf(voters: number): number {
  return Math.floor(voters / 2) + 1;
}

export function isCut(cuts: readonly CutLink[], one: number, other: number): boolean {
  const a = Math.min(one, other);
  const b = Math.max(one, other);
  return cuts.some((cut) => cut.a === a && cut.b === b);
}

/** Returns the voters that could support `leader`: the leader itself and all voters with a direct link to it. */
export function supportersOf<M extends Standing>(
  leader: M,
  present: readonly M[],
  cuts: readonly CutLink[],
): M[] {
  return present.filter(
    (member) => isVoter(member) && (member.id === leader.id || !isCut(cuts, leader.id, member.id)),
  );
}

/**
 * Returns the largest number of voters in `present` that could support the same leader. A leader needs a direct link to
 * each member of its quorum.
 */
export function largestGroup(present: readonly Standing[], cuts: readonly CutLink[]): number {
  const sizes = present.filter(isVoter).map((member) => supportersOf(member, present, cuts).length);
  return Math.max(0, ...sizes);
}
