import type { EnsembleView, FailoverSummary } from '@vivarium/contract';
import {
  isElection,
  hasLostQuorum as lacksQuorum,
  PROMPT_MS,
  stateName,
  wasAlreadyOut,
} from '@vivarium/timeline';
import { formatElapsed } from './elapsed.ts';
import type { Translate } from './messages.ts';
import { estimateText } from './outage-text.ts';
import { shortNameIn } from './short-names.ts';

export type NameOf = (id: number) => string;

type AbsentMembers = NonNullable<FailoverSummary['cause']['absent']>;

const STATES = ['down', 'silent', 'paused', 'notServing'] as const;

/** Names the members as they were recorded, because ids change when Vivarium finds further members. */
export function recordedNames(summary: FailoverSummary, ensemble: Pick<EnsembleView, 'members'>): NameOf {
  const { members = [] } = summary;
  // A member that was just added can win before it has a lane.
  return (id) => shortNameIn(members.some((each) => each.id === id) ? members : ensemble.members, id);
}

/** Joins the names of members: "zk1, zk2 and zk3". */
export function listNames(ids: readonly number[], nameOf: NameOf, t: Translate): string {
  const names = ids.map((id) => nameOf(id));
  const last = names.pop() ?? '';
  return names.length === 0 ? last : t('member.and', { others: names.join(t('between.items')), last });
}

/** Whether Vivarium saw the quorum being lost. */
export function hasLostQuorum({ cause }: FailoverSummary): boolean {
  return cause.kind !== 'beforeStart' && lacksQuorum(cause);
}

/** Describes what started an outage, and names every voter that was out for a reason of its own. */
export function faultText(summary: FailoverSummary, nameOf: NameOf, t: Translate): string {
  const { kind, member, members = member === null ? [] : [member] } = summary.cause;
  if (kind === 'started') return t('cause.started');
  // Records of earlier releases name only the voters that were down.
  const absent: AbsentMembers =
    summary.cause.absent ??
    (kind === 'quorumLost' ? members.map((id) => ({ member: id, state: 'down', tMs: 0 })) : []);
  const clauses = (some: AbsentMembers, tense: 'became' | 'were'): string[] =>
    STATES.flatMap((state) => {
      const ids = some.filter((each) => stateName(each) === state).map((each) => each.member);
      const names = listNames(ids, nameOf, t);
      return ids.length === 0 ? [] : t(`members.${tense}.${state}`, { names, n: ids.length });
    });
  const join = (some: string[]): string => some.join(t('between.clauses'));
  if (kind === 'beforeStart') {
    const first = absent.filter(({ tMs }) => tMs <= PROMPT_MS);
    const later = absent.filter((each) => !first.includes(each));
    const began = t('cause.beforeStart', { what: join(clauses(first, 'were')) });
    return later.length === 0 ? began : t('cause.later', { began, what: join(clauses(later, 'became')) });
  }
  if (kind === 'silent') {
    const what = silenceText(summary, listNames(members, nameOf, t), t);
    const rest = absent.filter((each) => !members.includes(each.member));
    const before = join(clauses(rest, 'were'));
    return t('cause.silent', { what: before === '' ? what : t('cause.while', { what, before }) });
  }
  const isReported =
    kind === 'quorumLost' || (kind === 'leaderLost' && absent.some((each) => each.member === member));
  const others = absent.filter((each) => isReported || each.member !== member);
  const wereOut = others.filter((each) => wasAlreadyOut(each) && each.member !== member);
  const first = isReported ? [] : [actionText(summary, kind, nameOf, t)];
  const events = [
    ...first,
    ...clauses(
      others.filter((each) => !wereOut.includes(each)),
      'became',
    ),
  ];
  const before = join(clauses(wereOut, 'were'));
  const what =
    events.length > 0 && before !== ''
      ? t('cause.while', { what: join(events), before })
      : join(events) || before;
  return hasLostQuorum(summary) ? t('cause.quorumLost', { what }) : what;
}

function actionText(
  { cause: { member, zxidsLeft }, suspendedMs = 0 }: FailoverSummary,
  kind: Exclude<FailoverSummary['cause']['kind'], 'silent' | 'beforeStart' | 'quorumLost'>,
  nameOf: NameOf,
  t: Translate,
): string {
  if (member === null && (kind === 'leaderLost' || kind === 'leaderDeposed')) return t('cause.unseen');
  if (member !== null && zxidsLeft !== undefined)
    return t('cause.exhausted', { name: nameOf(member), n: zxidsLeft });
  return t(`cause.${kind}`, {
    name: member === null ? '' : nameOf(member),
    took: formatElapsed(suspendedMs, t),
  });
}

/** The length of the silence is left out if the write outage has an estimate, so that there is only one. */
function silenceText(summary: FailoverSummary, name: string, t: Translate): string {
  const { gapMs, startedAtMs, endedAtMs, suspendedMs } = summary;
  if (gapMs !== null || endedAtMs === null || suspendedMs !== undefined)
    return t('members.were.silent', { names: name });
  return t('cause.silentFor', {
    name,
    took: estimateText({ kind: 'about', ms: endedAtMs - startedAtMs }, t),
  });
}

/** Whether an unchanged epoch proves that nobody was elected. ClickHouse Keeper shows no epoch. */
export function hasLeaderStayed(summary: FailoverSummary): boolean {
  return summary.state === 'ended' && summary.fromEpoch !== null && !isElection(summary);
}

/** Whether the ensemble has elected again since a record ended, as it may while Vivarium does not run. */
export function isSuperseded(summary: FailoverSummary, epoch: number | null): boolean {
  const reached = isElection(summary) ? summary.toEpoch : summary.fromEpoch;
  return summary.state === 'ended' && reached !== null && epoch !== null && epoch > reached;
}

/** Describes what started the election and who won it. */
export function causeSentence(summary: FailoverSummary, nameOf: NameOf, t: Translate): string {
  if (summary.isUnobserved)
    return t('cause.unobserved', { leader: summary.toLeader === null ? '' : nameOf(summary.toLeader) });
  const took = formatElapsed(summary.suspendedMs ?? 0, t);
  const cause = faultText(summary, nameOf, t);
  const wasInterrupted = summary.suspendedMs !== undefined && summary.cause.kind !== 'suspended';
  const began = wasInterrupted ? t('cause.meanwhile', { began: cause, took }) : cause;
  if (
    summary.toLeader === null ||
    (summary.cause.kind === 'silent' && !(wasInterrupted && isElection(summary)))
  )
    return began;
  if (hasLostQuorum(summary)) return t('cause.regained', { began, leader: nameOf(summary.toLeader) });
  if (!isElection(summary)) return hasLeaderStayed(summary) ? t('cause.stalled', { began }) : began;
  const isAlone = summary.cause.absent?.every(({ member }) => member === summary.toLeader) ?? true;
  if (isAlone && summary.toLeader === summary.cause.member && summary.toLeader === summary.fromLeader)
    return t('cause.again', { began });
  return t('cause.then', { began, leader: nameOf(summary.toLeader) });
}
