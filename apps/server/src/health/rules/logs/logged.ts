import type { LogProblem } from '../../../source/server-logs/log-event.ts';
import type { Repeat } from '../../../source/server-logs/member-errors.ts';
import type { LoggedProblem } from '../../../source/server-logs/member-log.ts';
import {
  occasionsOf,
  type RecurrenceRate,
  rateOf,
  scheduledRateOf,
} from '../../../source/server-logs/recurrence.ts';
import type { FindingDraft, RuleClock, RuleOutcome } from '../../engine/rule.ts';
import { aboutClient, aboutEnsemble, aboutMember, namesOf } from '../../engine/subjects.ts';
import type { MemberState } from '../../facts/member-state.ts';
import type { MemberLogFact } from '../../facts/server-logs.ts';
import { isAwaited, isServing, type StatusFact } from '../../facts/status.ts';
import type { LogLocation } from './en.ts';
import { localize } from './localize.ts';

type Kind = LogProblem['kind'];
type FindingTarget = Pick<FindingDraft, 'subject' | 'link' | 'key' | 'isSummary' | 'units' | 'isCrowd'>;

/** After a loss of data all clients are refused; a subject lists this many. */
const CLIENTS_MAX = 20;
/** A member is named with others that keep logging a warning if it has logged it within this time. */
const SHARED_MS = 600_000;

export interface LogFacts {
  readonly status: Pick<StatusFact, 'members'>;
  readonly serverLogs: readonly MemberLogFact[] | null;
}

/** A problem in a log, with what a finding needs. */
export interface LogFindingInput<K extends Kind>
  extends Pick<LoggedProblem, 'count' | 'recentAtMs' | 'isOver'> {
  readonly event: Extract<LogProblem, { kind: K }>;
  readonly member: MemberLogFact['member'];
  readonly isPasted: boolean;
  readonly about: FindingTarget;
  readonly where: LogLocation;
}

/** Returns a log's member as a subject; the ensemble if that member is not known. */
export function aboutLog(
  { members }: LogFacts['status'],
  path: string,
  member: MemberState | null,
): FindingTarget {
  return member === null ? { ...aboutEnsemble(members), key: path } : aboutMember(member);
}

/** Returns the logged problems of some kinds. */
export function loggedProblems<K extends Kind>(
  { status, serverLogs }: LogFacts,
  ...kinds: K[]
): LogFindingInput<K>[] {
  const isOutage = status.members.length > 0 && !status.members.some(isServing);
  return (serverLogs ?? []).flatMap(({ path, member, problems, isPasted = false, lagMs = 0 }) =>
    problems
      .filter(({ event }) => kinds.includes(event.kind as K))
      .map(({ event, excerpt, ...rest }) => ({
        ...rest,
        recentAtMs: rest.recentAtMs.map((atMs) => atMs + lagMs),
        event: event as LogFindingInput<K>['event'],
        member,
        isPasted,
        about: aboutLog(status, path, member),
        where: {
          name: member?.name ?? path,
          path,
          line: excerpt.replaceAll('\n', ' '),
          isOutage: isOutage && !isPasted,
        },
      })),
  );
}

type RecurringProblem = Repeat &
  Pick<LogFindingInput<Kind>, 'member' | 'where'> & { readonly rate: RecurrenceRate };

/** A refused client tries the members in turn, so these warnings are counted over all logs. */
const OF_REFUSALS: readonly (string | null)[] = [
  'login-failed',
  'unknown-request',
  'tls-failed',
  'wrong-protocol',
];

/** Returns the warnings that serving members keep logging. */
export function recurringWarnings({ status, serverLogs }: LogFacts, clock: RuleClock): RecurringProblem[] {
  const all = (serverLogs ?? [])
    .filter(({ member }) => (member === null ? status.members : [member]).some(isServing))
    .flatMap(({ path, member, trouble, lagMs = 0 }) =>
      (trouble?.repeats ?? []).map((repeat) => ({
        ...repeat,
        occasions: repeat.occasions.map(({ at, count }) => ({ at: at + lagMs, count })),
        member,
        where: { name: member?.name ?? path, path, line: repeat.quote.replaceAll('\n', ' ') },
      })),
    );
  return all.flatMap((repeat) => {
    const { id, kind, meaning, occasions } = repeat;
    const isShared =
      OF_REFUSALS.includes(meaning ?? kind) && occasions.some(({ at }) => clock.nowMs - at < SHARED_MS);
    const shared = isShared ? all.flatMap((each) => (each.id === id ? each.occasions : [])) : [];
    const rate =
      rateOf(occasions, clock.nowMs) ??
      scheduledRateOf(occasions, clock.nowMs) ??
      rateOf(occasionsOf(shared), clock.nowMs);
    return rate === null ? [] : { ...repeat, rate };
  });
}

/** Returns for how long an entry counts: for `leastMs`, or until the next one is overdue if its kind keeps coming. */
export function lifetimeOf(repeats: readonly RecurringProblem[], kind: Kind, leastMs: number): number {
  return Math.max(leastMs, ...repeats.flatMap((each) => (each.kind === kind ? 2 * each.rate.pauseMs : [])));
}

/** Whether a problem can explain why a member does not serve: its log shows no recovery since. */
export function isUnresolved(
  { status }: LogFacts,
  { member, isOver, isPasted }: Pick<LogFindingInput<Kind>, 'member' | 'isOver' | 'isPasted'>,
): boolean {
  const writers = member === null ? status.members : [member];
  return isPasted || (!isOver && writers.some((each) => !isAwaited(each) && !isServing(each)));
}

/** Returns the unresolved problems of some kinds. */
export function unresolvedProblems<K extends Kind>(facts: LogFacts, ...kinds: K[]): LogFindingInput<K>[] {
  return loggedProblems(facts, ...kinds).filter((each) => isUnresolved(facts, each));
}

/** Whether at least `times` of a problem's entries are younger than `spanMs`. */
export function isRecent(
  { recentAtMs, isPasted }: Pick<LogFindingInput<Kind>, 'recentAtMs' | 'isPasted'>,
  clock: RuleClock,
  spanMs: number,
  times = 1,
): boolean {
  return isPasted || recentAtMs.filter((atMs) => Math.abs(clock.nowMs - atMs) < spanMs).length >= times;
}

/** Returns the subject of one finding for all members that log the same incident, and their names. */
export function aboutWriters(
  { status }: LogFacts,
  all: readonly Pick<LogFindingInput<Kind>, 'member' | 'where'>[],
): { about: FindingTarget; name: string } {
  const members = status.members.filter(({ id }) => all.some(({ member }) => member?.id === id));
  const [only, ...others] = members;
  const about =
    only === undefined
      ? aboutEnsemble(status.members)
      : others.length > 0
        ? aboutEnsemble(members)
        : aboutMember(only);
  const units = sortedUnique(all.map(({ where }) => where.name));
  return { about: { ...about, isSummary: true, units }, name: units.join(', ') };
}

/** Returns the subject of one finding for several client addresses. */
export function aboutClients(hosts: readonly string[]): FindingTarget {
  const [only = '', ...others] = hosts;
  if (others.length === 0) return { ...aboutClient(only), isSummary: true };
  return { subject: { kind: 'client', name: hosts.slice(0, CLIENTS_MAX).join(',') }, isSummary: true };
}

/** Like `aboutClients`, with each host as a unit. */
export function aboutCrowd(hosts: readonly string[]): FindingTarget {
  return { ...aboutClients(hosts), units: hosts, isCrowd: true };
}

/** Returns the texts sorted, each once. */
export function sortedUnique(texts: readonly string[]): string[] {
  return [...new Set(texts)].sort();
}

/** Whether the log of each of these members is read. */
export function hasLogs(logs: LogFacts['serverLogs'] | undefined, members: readonly MemberState[]): boolean {
  return members.every(({ id }) => logs?.some(({ member }) => member?.id === id));
}

/** Returns a rule's outcome, with a gap for the members whose log is missing. */
export function logRuleOutcome(
  { status, serverLogs }: LogFacts,
  findings: readonly FindingDraft[],
): RuleOutcome {
  if (serverLogs === null) return { isUnused: true };
  const missing = status.members.filter(({ id }) => !serverLogs.some(({ member }) => member?.id === id));
  if (missing.length === 0) return { findings };
  const isUnmatched = serverLogs.some(({ member }) => member === null);
  const setting = `--server-log ${isUnmatched ? `${missing[0]?.address}=` : ''}FILE`;
  const reason = localize((t) => t.noLog(namesOf(missing)));
  return { findings, gaps: [{ code: 'noLog', reason, members: missing.map(({ name }) => name), setting }] };
}
