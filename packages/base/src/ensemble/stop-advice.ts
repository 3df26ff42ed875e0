import type { EnsembleView, MemberView } from '@vivarium/contract';
import { isUnreachable, judgeStop, type StopSafety, type votersInSync } from '@vivarium/timeline';
import type { Catalogue, Fill } from '../message.ts';
import { plural } from '../texts.ts';

/** English answers to "Safe to stop?". */
export const enStopMessages = {
  'stop.safe': 'Yes',
  'stop.observer': 'Yes, it does not vote',
  'stop.newElection': 'Yes, but it triggers an election',
  'stop.quorumLost': ({ after, needed }) =>
    `Do not stop: ${plural(Number(after), 'voter')} would be left in sync, ${needed} needed`,
  'stop.quorumLost.bare': 'Do not stop: the remaining voters would not form a quorum',
  'stop.alreadyDown': 'Already down: ',
  'stop.silent': 'Unknown: ',
  'stop.behind': 'Unknown: this page is out of date',
  'stop.unknown': 'Unknown: depends on members whose status is unknown',
  'stop.noQuorum': 'Do not stop: there is no quorum',
  'stop.ownTree': 'Do not stop: no other server has its data',
  'stop.onlyServer': 'Do not stop: no other server is known',
} satisfies Catalogue;

export interface StopAdvice {
  readonly outcome: StopSafety['outcome'];
  /** Whether stopping the member is known to keep the quorum. */
  readonly isSafe: boolean;
  readonly key: keyof typeof enStopMessages;
  readonly fill: Fill;
}

/** Returns the members and their leader, as the judgements of a stop and of who is in sync take them. */
export function judgedEnsemble({
  members,
  standing: { verdict, cuts },
}: Pick<EnsembleView, 'members' | 'standing'>): Parameters<typeof votersInSync>[0] {
  return {
    members,
    cuts,
    leader: verdict.kind === 'led' ? verdict.leader : null,
    isLeaderUnseen: verdict.kind === 'leaderUnseen',
  };
}

/** Answers "Safe to stop?" for the Ensemble page and for `vivarium status`. Returns null if the member is not responding. */
export function stopAdviceOf(ensemble: EnsembleView, member: MemberView): StopAdvice | null {
  const safety = judgeStop(judgedEnsemble(ensemble), member.id);
  if (safety === null || isUnreachable(member)) return null;
  const { after, needed, margin } = safety;
  const isAlone = safety.outcome === 'noQuorum' && ensemble.members.length === 1;
  const outcome = isAlone ? 'onlyServer' : safety.outcome;
  const advice = {
    outcome,
    isSafe: outcome === 'safe' || outcome === 'newElection',
    fill: { after, needed },
  };
  // Head counts explain the outcome only if all voters are observed and weigh the same.
  if (outcome === 'quorumLost' && margin !== undefined) return { ...advice, key: 'stop.quorumLost.bare' };
  if (outcome === 'safe' && (member.role === 'observer' || member.mode === 'observer'))
    return { ...advice, key: 'stop.observer' };
  if (outcome === 'onlyServer' && ensemble.standing.verdict.kind === 'split')
    return { ...advice, key: 'stop.ownTree' };
  return { ...advice, key: `stop.${outcome}` };
}
