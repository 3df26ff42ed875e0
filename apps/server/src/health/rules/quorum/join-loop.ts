import { isSilent } from '@vivarium/timeline';
import type { LeaderLoss } from '../../../source/server-logs/joins.ts';
import type { MissingData } from '../../engine/collector.ts';
import { LAST_ERRORS } from '../../engine/diagnostic-command.ts';
import { defineRule, type FindingDraft, type RuleClock } from '../../engine/rule.ts';
import { aboutEnsemble, aboutMember } from '../../engine/subjects.ts';
import { conf } from '../../facts/commands.ts';
import { type JoinAttempts, joinAttempts } from '../../facts/join-attempts.ts';
import { counterIncrease, type MemberAnswer } from '../../facts/member-history.ts';
import type { MemberState } from '../../facts/member-state.ts';
import { type Metrics, metric, mntr } from '../../facts/mntr.ts';
import { type MemberLogFact, newestLogOf, serverLogs } from '../../facts/server-logs.ts';
import { isAwaited, isServing, status } from '../../facts/status.ts';
import type { JoinFailure } from './en.ts';
import { localize } from './localize.ts';

const RECENT_MS = 600_000;
const FAILURES_MIN = 2;
const DROPS_MIN = 3;
/** A copy that broke off after this share of initLimit was ended by it. */
const OF_LIMIT_IN_LOG = 0.9;
/** The same for the time between attempts, which is known only to a few seconds. */
const OF_LIMIT_IN_COUNTS = 0.6;

export const joinLoop = defineRule({
  id: 'join-loop',
  area: 'quorum',
  level: 'now',
  title: localize((t) => t.joinLoop.title),
  when: 'a member has failed to join the leader twice in a row, or has disconnected from the same leader 3 times in 10 minutes',
  // During one election, a member can fail to join two candidates.
  pendingMs: 5_000,
  command: LAST_ERRORS,
  needs: { status },
  uses: { serverLogs, joinAttempts, mntr, conf },
  check({ status: { members }, serverLogs: logs, joinAttempts: attempts, mntr: metrics, conf }, context) {
    const pasted = (logs ?? []).filter(({ isPasted }) => isPasted);
    if (logs === null || (members.length < 2 && pasted.length === 0)) return { isUnused: true };
    const leader = members.find((each) => isServing(each) && each.mode === 'leader');
    const settings = conf?.find(({ member }) => member.id === leader?.id)?.value;
    // The leader's limit ends a copy.
    const leaderMs =
      Number(settings?.get('initLimit')) * Number(settings?.get('tickTime')) ||
      initMsIn(leader && newestLogOf(logs, leader.id));
    const leaderMetrics = metrics?.find(({ member }) => member.id === leader?.id)?.value;
    const ledMs = leaderMetrics === undefined ? null : metric(leaderMetrics, 'leader_uptime');

    const findings = pasted.flatMap((log) =>
      failing({ ...aboutEnsemble([]), key: log.path }, log.path, log, null, null),
    );
    const missingData: MissingData[] = [];
    for (const member of members.filter(
      (each) => !isAwaited(each) && !isSilent(each) && each.isPolled !== false,
    )) {
      const log = newestLogOf(logs, member.id);
      const logNowMs = log === undefined ? null : context.nowMs - (log.lagMs ?? 0);
      const own = metrics?.find((each) => each.member.id === member.id);
      const [finding] = isServing(member)
        ? []
        : [
            ...(log === undefined ? [] : failing(aboutMember(member), member.name, log, leaderMs, logNowMs)),
            ...counted(member, attempts, leaderMs),
          ];
      const all = finding ? [finding] : ledMs === null ? [] : dropped(member, log, own, ledMs, context);
      findings.push(...all);
      if (all.length > 0 || isServing(member) || log !== undefined) continue;
      const reason = localize((t) => t.joinLoop.noLog(member.name));
      missingData.push({ code: 'noLog', reason, members: [member.name], setting: '--server-log FILE' });
    }
    return {
      findings,
      gaps: [...missingData, ...(leader !== undefined && metrics === undefined ? context.gapsOf(mntr) : [])],
    };
  },
});

function initMsIn(log: MemberLogFact | undefined): number | null {
  return (log?.initTicks ?? 0) * (log?.tickMs ?? 0) || null;
}

const isWithin = ({ atMs }: LeaderLoss, nowMs: number, spanMs: number): boolean =>
  atMs !== null && Math.abs(nowMs - atMs) < spanMs;

/** @param nowMs null for pasted lines, which count whatever their age */
function failing(
  about: Pick<FindingDraft, 'subject' | 'link' | 'key'>,
  name: string,
  log: MemberLogFact,
  leaderMs: number | null,
  nowMs: number | null,
): FindingDraft[] {
  const limitMs = leaderMs ?? initMsIn(log);
  const spanMs = Math.max(RECENT_MS, 3 * (limitMs ?? 0));
  const failed = (log.joins?.failed ?? []).filter((each) => nowMs === null || isWithin(each, nowMs, spanMs));
  const last = failed.at(-1);
  if (last === undefined || failed.length < FAILURES_MIN) return [];
  const { address, tookMs, quote } = last;
  const values = { name, path: log.path, times: failed.length, address, tookMs, limitMs };
  const line = quote.replaceAll('\n', ' ');
  return [
    { ...about, texts: localize((t) => t.joinLoop.logged(failureOf(last, limitMs), { ...values, line })) },
  ];
}

function failureOf({ stage, isTimeout, tookMs }: LeaderLoss, limitMs: number | null): JoinFailure {
  if (stage === 'handshake' && isTimeout) return 'no-answer';
  if (stage === 'connect' || stage === 'handshake') return stage;
  const isAtLimit = tookMs !== null && limitMs !== null && tookMs >= OF_LIMIT_IN_LOG * limitMs;
  return isTimeout || isAtLimit ? 'too-slow' : 'copy';
}

function counted(
  member: MemberState,
  attempts: JoinAttempts | null | undefined,
  limitMs: number | null,
): FindingDraft[] {
  if (attempts?.address !== member.address || attempts.everyMs === null) return [];
  const { everyMs } = attempts;
  const isAtLimit = limitMs !== null && everyMs >= OF_LIMIT_IN_COUNTS * limitMs;
  const texts = localize((t) =>
    t.joinLoop.counted({ ...attempts, name: member.name, everyMs, limitMs, isAtLimit }),
  );
  return [{ ...aboutMember(member), texts }];
}

/** Only losses since the leader's start count, because each election makes all members lose their leader. */
function dropped(
  member: MemberState,
  log: MemberLogFact | undefined,
  own: MemberAnswer<Metrics> | undefined,
  ledMs: number,
  clock: RuleClock,
): FindingDraft[] {
  const spanMs = Math.min(RECENT_MS, ledMs);
  const logged = (log?.joins?.dropped ?? []).filter((each) => isWithin(each, clock.nowMs, spanMs));
  const elections = own && counterIncrease(own, (metrics) => metric(metrics, 'looking_count'), spanMs);
  const times = Math.max(logged.length, elections && elections.spanMs < ledMs ? elections.by : 0);
  if (times < DROPS_MIN) return [];
  const line = logged.at(-1)?.quote.replaceAll('\n', ' ') ?? null;
  const texts = localize((t) =>
    t.joinLoop.dropped({ name: member.name, times, line, path: log?.path ?? '' }),
  );
  return [{ ...aboutMember(member), level: 'soon', texts }];
}
