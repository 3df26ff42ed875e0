import type { MemberFailure, MemberView } from '../model/ensemble-view.ts';
import type { Reason } from '../reason/reason.ts';

/** Whether the last request to a member got no answer. What that means is for the judgement to say. */
export function isUnanswered(member: MemberView): member is MemberView & { failure: MemberFailure } {
  const { failure } = member;
  return failure !== null && failure.kind !== 'not-serving' && failure.kind !== 'not-whitelisted';
}

/** Whether a member is known only from the configuration. */
export function isUnobserved({ isPolled, mode, failure }: MemberView): boolean {
  return isPolled === false && mode === null && failure === null;
}

/** Whether a server runs standalone although others were seen in an ensemble. It then takes no part in theirs. */
export function isStray({ mode }: MemberView, members: readonly MemberView[]): boolean {
  return mode === 'standalone' && members.some((each) => each.mode !== null && each.mode !== 'standalone');
}

const POD_HOST = /(?:^|\()[a-z][a-z\d-]*(?<!-\d+)-\d+\.([a-z][a-z\d.-]*)/;
/** Last labels that are far more often a domain of machines than a service or a namespace. */
const DOMAIN = /^(?:com|net|org|edu|gov|io|cn|de|eu|jp|uk|cloud|corp|internal|intra|lan|local|localdomain)$/;

/** Whether a host, or the host in a member's name, is that of a StatefulSet's pod: `SET-ORDINAL.SERVICE[.NAMESPACE[.svc…]]`. */
export function isPodName(name: string): boolean {
  const labels = POD_HOST.exec(name)?.[1]?.split('.');
  if (labels === undefined) return false;
  return labels.length > 2 ? labels[2] === 'svc' : !DOMAIN.test(labels.at(-1) ?? '');
}

/** Whether the local port that led to a pod is closed. A member's own port would have the failure `refused`. */
export function isEndedPodForward({ name, failure }: Pick<MemberView, 'name' | 'failure'>): boolean {
  return failure?.kind === 'unreachable' && failure.reason.code === 'nothingListens' && isPodName(name);
}

/**
 * Whether a request was accepted and then closed or reset without an answer. A member does that when it leaves its role
 * or is at its limit of connections, and so does a forwarded port whose server has stopped.
 */
export function isDropped(
  failure: { readonly reason?: Reason | null | undefined } | null | undefined,
): boolean {
  const reason = failure?.reason;
  if (reason?.code === 'connectionFailed') return /\b(ECONNRESET|EPIPE)\b/.test(reason.error);
  return reason?.code === 'closedUnanswered';
}
