import { isOneOfUnknown } from '../judgement/stop-safety.ts';
import type { EnsembleView, MemberView } from '../model/ensemble-view.ts';
import { hasQuorum } from '../model/verdict.ts';

/** `partial`: the ensemble serves, but not every member is seen to. */
export type ServiceState = 'serving' | 'partial' | 'broken' | 'unknown';

/** Sums up a judged view. Without a list of members, as with ZooKeeper 3.4, the given addresses are the members. */
export function serviceStateOf({ verdict, members }: EnsembleView): ServiceState {
  const isServing = hasQuorum(verdict);
  if (isServing !== true) return isServing === null ? 'unknown' : 'broken';
  const expected = verdict.kind === 'standalone' ? 'standalone' : 'serving';
  const isSeenServing = ({ condition, failure, zxid, isShared = false }: MemberView): boolean =>
    condition.state === expected && failure === null && zxid !== null && !isShared;
  const isWhole = verdict.kind !== 'leaderUnseen' && !isOneOfUnknown(members) && members.every(isSeenServing);
  return isWhole ? 'serving' : 'partial';
}
