import { isEndedPodForward, isPodName } from '../facts/member-facts.ts';
import type { MemberView } from '../model/ensemble-view.ts';
import { HUNG_MS, PROMPT_MS, REPLACED_MS, TIMED_OUT_MS } from '../model/waiting-times.ts';
import { isUncounted, type RoundAnswers } from './witnesses.ts';

/**
 * Whether a pod may run again behind its closed port. `kubectl port-forward` ends with its pod, and does not return
 * with the next one. So the port shows the pod's end, but only the others can show that it is still out.
 */
export function mayOutliveForward({ id }: MemberView, answers: RoundAnswers): boolean {
  const { answering, serving, silent } = answers;
  const member = silent.find((each) => each.id === id);
  if (member === undefined || !isEndedPodForward(member)) return false;
  const isAwaited =
    serving.length === 0 && answering.some(({ contact }) => contact.askedMs - contact.sinceMs >= HUNG_MS);
  if (isAwaited || isUncounted(member, answers)) return false;
  const { sinceMs, askedMs } = member.contact;
  // A rollout ends the next pod only when this one is back.
  const isNextGone = silent.some(({ contact }) => contact.sinceMs - sinceMs > PROMPT_MS);
  return isNextGone || askedMs - sinceMs >= REPLACED_MS;
}

/**
 * Whether a missing pod, without which the leader's end would cost the quorum, may be back at an address that we have
 * not reached yet. Only a refusal shows at once that it is not, because its old address and its name can fail for longer.
 */
export function mayBeReplaced(
  { id, name }: MemberView,
  { view, quorum, answering, silent }: RoundAnswers,
): boolean {
  const pod = silent.find((each) => each.id === id);
  if (pod === undefined || !isPodName(name) || pod.failure.kind === 'refused') return false;
  const isLeaderGone = silent.some((each) => each !== pod && each.id === view.evidence?.leader);
  if (!isLeaderGone && pod.condition.reason !== 'mayBeReplaced') return false;
  const endedMs = Math.max(...silent.map(({ contact }) => contact.sinceMs));
  const { sinceMs, refusedMs = 0 } = pod.contact;
  if (endedMs - sinceMs <= PROMPT_MS || refusedMs > endedMs || quorum.holds(answering)) return false;
  return answering.some(({ contact }) => contact.askedMs < endedMs + TIMED_OUT_MS);
}
