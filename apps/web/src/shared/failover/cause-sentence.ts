import type { EnsembleView, FailoverSummary } from '@vivarium/contract';
import { isElection } from '@vivarium/timeline';
import { formatTook } from '../i18n/format.ts';
import type { Translate } from '../i18n/language.ts';
import { shortNameIn } from '../short-names.ts';
import type { NameOf } from './mark-sentence.ts';

/** Names the members as they were recorded, because ids change when Vivarium finds further members. */
export function recordedNames(summary: FailoverSummary, ensemble: Pick<EnsembleView, 'members'>): NameOf {
  return (id) => shortNameIn(summary.members ?? ensemble.members, id);
}

/** Joins the names of members: "zk1, zk2 and zk3". */
export function listNames(ids: readonly number[], nameOf: NameOf, t: Translate): string {
  const names = ids.map((id) => nameOf(id));
  const last = names.pop() ?? '';
  return names.length === 0 ? last : t('member.and', { others: names.join(t('between.items')), last });
}

/** Describes what started the election. */
export function faultText({ cause, suspendedMs = 0 }: FailoverSummary, nameOf: NameOf, t: Translate): string {
  const { kind, member, members = member === null ? [] : [member] } = cause;
  if (member === null && (kind === 'leaderLost' || kind === 'leaderDeposed')) return t('cause.unseen');
  return t(`cause.${kind}`, { name: listNames(members, nameOf, t), took: formatTook(suspendedMs, t) });
}

/** Whether an unchanged epoch proves that nobody was elected. ClickHouse Keeper shows no epoch. */
export function hasLeaderStayed(summary: FailoverSummary): boolean {
  return summary.state === 'ended' && summary.fromEpoch !== null && !isElection(summary);
}

/** Describes what started the election and who won it. */
export function causeSentence(summary: FailoverSummary, nameOf: NameOf, t: Translate): string {
  if (summary.isUnobserved)
    return t('cause.unobserved', { leader: summary.toLeader === null ? '' : nameOf(summary.toLeader) });
  const took = formatTook(summary.suspendedMs ?? 0, t);
  const cause = faultText(summary, nameOf, t);
  const wasInterrupted = summary.suspendedMs !== undefined && summary.cause.kind !== 'suspended';
  const began = wasInterrupted ? t('cause.meanwhile', { began: cause, took }) : cause;
  if (summary.toLeader === null) return began;
  if (summary.cause.kind === 'quorumLost')
    return t('cause.regained', { began, leader: nameOf(summary.toLeader) });
  if (!isElection(summary)) return hasLeaderStayed(summary) ? t('cause.stalled', { began }) : began;
  if (summary.toLeader === summary.cause.member && summary.toLeader === summary.fromLeader)
    return t('cause.again', { began });
  return t('cause.then', { began, leader: nameOf(summary.toLeader) });
}
