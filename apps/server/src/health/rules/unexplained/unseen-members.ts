import { isUnreachable, isVoter } from '@vivarium/timeline';
import type { MemberState } from '../../facts/member-state.ts';
import { isUnseen, missedUnseen, type StatusFact } from '../../facts/status.ts';

/** Returns the members that are not polled, unless the leader's count of followers shows that they serve. */
export function possiblyOut(fact: StatusFact): MemberState[] {
  return fact.members.filter((each) => isUnseen(each) && isMissed(each, fact) !== false);
}

/** Whether the leader misses an unseen member; null if its count leaves that open. */
export function isMissed(member: MemberState, fact: StatusFact): boolean | null {
  const missed = missedUnseen(fact);
  if (missed === null || !isVoter(member)) return null;
  const voters = fact.members.filter(isVoter);
  if (missed >= voters.filter(isUnseen).length) return true;
  // Unreachable voters were taken to be out, but they may serve.
  return missed + voters.filter(isUnreachable).length === 0 ? false : null;
}
