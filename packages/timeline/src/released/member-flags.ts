import {
  confirmedVoters,
  type JudgedEnsemble,
  judgeStop,
  leastMarginOf,
  type StopSafety,
} from '../judgement/stop-safety.ts';
import { isAnswering, isMissing, isOut, isStale, type Judged, stateName } from '../model/condition.ts';
import type { MemberView, Phase } from '../model/ensemble-view.ts';
import type { QuorumFields } from '../model/reach.ts';

/** Returns `up` if a member answers, `down` on evidence that it does not run or serve, and otherwise `unknown`. */
export function stateOf(member: Judged): 'unknown' | 'up' | 'down' {
  return isAnswering(member) ? 'up' : isOut(member) ? 'down' : 'unknown';
}

/** The fields of a member that `stopSafetyOf` needs. */
export interface StoppableMember extends QuorumFields {
  readonly state: 'unknown' | 'up' | 'down';
  readonly phase: Phase | null;
  /** Set while the last answer does not prove that the member still serves in the current epoch. */
  readonly isStale?: boolean;
  /** Set if the member is not reachable while others are. It then counts as lost. */
  readonly isMissing?: boolean;
}

export interface StoppableEnsemble extends Omit<JudgedEnsemble, 'members'> {
  readonly members: readonly StoppableMember[];
}

/** Returns a member with the flags that programs read in place of its `condition`. */
export function asStoppable(member: MemberView): MemberView & StoppableMember {
  return { ...member, state: stateOf(member), isMissing: isMissing(member), isStale: isStale(member) };
}

/** Like `judgeStop`, for members that may have only flags. */
export function stopSafetyOf(ensemble: StoppableEnsemble, id: number): StopSafety | null {
  return judgeStop(withConditions(ensemble), id);
}

/** Returns how many voters may fail, at least, before the quorum is lost; negative if it is already lost. */
export function failureMarginOf(ensemble: StoppableEnsemble): number {
  return leastMarginOf(withConditions(ensemble));
}

/** Returns the voters that were just seen in sync with the leader. */
export function votersInStep(ensemble: StoppableEnsemble): StoppableMember[] {
  const ids = confirmedVoters(withConditions(ensemble)).map(({ id }) => id);
  return ensemble.members.filter(({ id }) => ids.includes(id));
}

export function withConditions(ensemble: StoppableEnsemble): JudgedEnsemble {
  return {
    ...ensemble,
    members: ensemble.members.map((each) => ({ ...each, condition: conditionOf(each) })),
  };
}

/** The flags come first, because a program may change them to ask what would happen. */
function conditionOf(member: StoppableMember & Partial<Judged>): Judged['condition'] {
  const { state, thread, phase, condition } = member;
  if (state === 'down' || thread === 'killed' || thread === 'paused')
    return { state: 'down', reason: 'killed' };
  if (state === 'unknown')
    return member.isMissing
      ? { state: 'silent', reason: 'noAnswer' }
      : { state: 'unknown', reason: 'notAsked' };
  if (member.isStale) return { state: 'serving', reason: 'sessionBroke' };
  if (member.mode === 'follower' && phase !== null && phase !== 'broadcast')
    return { state: 'notServing', reason: 'syncing' };
  return condition !== undefined && stateName(condition) === 'behind'
    ? condition
    : { state: 'serving', reason: 'answers' };
}
