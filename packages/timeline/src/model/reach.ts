import type { CutLink, Mode, ThreadState } from './event.ts';
import { canLead, isVoter, type Quorum, type Seat } from './quorum.ts';

/**
 * The fields of a member that decide whether it can be part of a quorum. Both this package's `MemberView` and the API's
 * `MemberView` have these fields.
 */
export interface QuorumFields extends Seat {
  readonly mode: Mode | null;
  readonly thread: ThreadState | null;
}

export function isCut(cuts: readonly CutLink[], one: number, other: number): boolean {
  const a = Math.min(one, other);
  const b = Math.max(one, other);
  return cuts.some((cut) => cut.a === a && cut.b === b);
}

/** Returns the voters that could support `leader`: the leader itself and all voters with a direct link to it. */
export function supportersOf<M extends QuorumFields>(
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
export function largestGroup(present: readonly QuorumFields[], cuts: readonly CutLink[]): number {
  const sizes = present.filter(isVoter).map((member) => supportersOf(member, present, cuts).length);
  return Math.max(0, ...sizes);
}

/** Returns the margin of the best leader that `present` could elect; negative if they cannot elect one. */
export function marginOfNext(
  quorum: Quorum,
  present: readonly QuorumFields[],
  cuts: readonly CutLink[],
): number {
  const margins = present.filter(canLead).map((each) => quorum.margin(supportersOf(each, present, cuts)));
  return Math.max(quorum.margin([]), ...margins);
}
