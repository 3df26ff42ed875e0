import { expiriesAround, hasMissedHeartbeat, type Outage, type SessionCoverage } from '@vivarium/timeline';
import { periodEndMs } from '../../../source/ensemble/past/outage-period.ts';
import type { MissingData } from '../../engine/collector.ts';
import { diagnostic, inServerLog } from '../../engine/diagnostic-command.ts';
import { defineRule, type FindingDraft, type RuleClock } from '../../engine/rule.ts';
import { aboutClient, aboutEnsemble } from '../../engine/subjects.ts';
import { mntr } from '../../facts/mntr.ts';
import { outages, sessionCoverage } from '../../facts/outages.ts';
import { ownerChanges } from '../../facts/owner-changes.ts';
import { type ProcessOf, processNames } from '../../facts/process-names.ts';
import { serverLogs } from '../../facts/server-logs.ts';
import { type ExpirySigns, type SessionEndFact, sessionEnds } from '../../facts/session-ends.ts';
import { sessions } from '../../facts/sessions.ts';
import { status } from '../../facts/status.ts';
import { sortedUnique } from '../logs/logged.ts';
import { groupByTime, hostOfEnd, sessionsIn } from './expiry-groups.ts';
import { localize } from './localize.ts';
import { changingOwners, lateClients } from './lost-sessions.ts';

/** A short run of `doctor` waits for a silent session that expires within this time, ms. */
const AWAITED_MS = 12_000;
/** Vivarium notices within this time that a counted session was its own, ms. */
const OWN_NOTICED_MS = 10_000;
/** Expiries keep coming if there are this many records of them within this time. A cron job that runs every minute leaves fewer. */
const RECURRING = { records: 3, withinMs: 80_000 };
/** Sessions that were only left behind are reported if this many expire within `RECURRING.withinMs`. */
const LEAKED_MIN = 15;
/** Clients bridge a shorter outage, which is half of the shortest session timeout by default, ms. */
const OUTAGE_MIN_MS = 2_000;
const SEARCH = diagnostic(inServerLog('Expiring session'));

export const sessionExpired = defineRule({
  id: 'session-expired',
  area: 'clients',
  level: 'soon',
  title: localize((t) => t.sessionExpired.title),
  when: 'any of the following: a session expired in the last 10 minutes while its client was connected but silent, or within the longest known session timeout and one tick after an outage of at least 2 s; the tap or the logs show that one host’s sessions keep expiring; the logs show a host reconnecting too late twice; or an ephemeral znode was recreated by a new session 4 times. Other expirations, and a rise of the leader’s count, are Advice; sessions with no ephemeral znodes are named only if 15 expire in 80 s',
  alert: { forMs: 0, resolveAfterMs: 60_000 },
  needs: { sessionEnds, status },
  uses: { sessions, mntr, processNames, serverLogs, ownerChanges, outages, sessionCoverage },
  check(
    {
      sessionEnds: signs,
      status: { members },
      sessions: listed,
      processNames: nameOf = () => null,
      serverLogs: logs = null,
      ownerChanges: comebacks = new Map(),
      outages: past = [],
      sessionCoverage: spans = [],
    },
    context,
  ) {
    const logFacts = { status: { members }, serverLogs: logs };
    const late = lateClients(logFacts, context);
    const owners = changingOwners(comebacks, logFacts, context);
    const { isObserved, expired, unknown, counts } = signs;
    const gaps: MissingData[] = isObserved ? [] : [...context.gapsOf(sessions), ...context.gapsOf(mntr)];
    if (!isObserved && gaps.length === 0)
      gaps.push({ code: 'noExpiries', reason: localize((t) => t.silentSession.noExpiries) });
    const isLeak = recentOf(expired, context).length >= LEAKED_MIN;
    const ignored = isLeak ? [] : expired.filter(isLeftBehind);
    const named = expired.filter((end) => end.host !== null && (isLeak || !isLeftBehind(end)));
    const counted = Math.max(
      counts.reduce((sum, { count }) => sum + count, 0),
      expired.length,
    );
    // The sessions of one host often fail together, but only some are seen to be silent.
    const unsure = new Set(unknown.map(({ host }) => host));
    const isPartial =
      counted > named.length + ignored.length ||
      unsure.has(null) ||
      named.some(({ host }) => unsure.has(host));
    const recorded = [...Map.groupBy(named, hostOfEnd)].map(([host, ends]) =>
      withOutageLevel(ofHost(host, ends, nameOf, isPartial, context), ends, past, spans),
    );
    const parts = [...Map.groupBy([...recorded, ...late], ({ subject }) => subject.name).values()].map(
      (all) => all.find(({ level }) => level === 'soon') ?? all[0]!,
    );
    const findings = groupByTime(parts, named, nameOf, context.listed, isPartial);
    const unnamed = counted - sessionsIn(parts) - ignored.length;
    const isUnexplained =
      (!isObserved || unnamed >= RECURRING.records) && findings.every(({ level }) => level === 'advice');
    if (isUnexplained) findings.push(...owners.findings);
    if (isUnexplained && !isObserved) gaps.push(...owners.gaps);
    // An outage that began before this run may have stranded the sessions of a Vivarium with another data directory.
    const watched = past.filter(({ wasOutAtStart }) => !wasOutAtStart);
    if (unnamed > 0 && !(isUnexplained && owners.findings.length > 0))
      findings.push(
        withOutageLevel(
          { ...aboutEnsemble(members), ...ofCount(unnamed, signs) },
          [...counts, ...expired],
          watched,
          spans,
        ),
      );
    const isCheckUp = Number.isFinite(context.waitMs(Number.POSITIVE_INFINITY));
    const atMs = listed?.expiriesAtMs ?? 0;
    const isAwaited = listed?.sessions.some(
      (each) => !each.isOwn && hasMissedHeartbeat(each, atMs) && (each.expiresMs ?? 0) - atMs < AWAITED_MS,
    );
    if (isCheckUp && isAwaited && findings.length === 0)
      gaps.push({ code: 'awaited', reason: localize((t) => t.sessionExpired.awaited), isPending: true });
    return { findings, gaps };
  },
});

/** Whether a session's process ended without closing it, as a script does, and nothing depended on the session. */
const isLeftBehind = ({ wasSilent, ephemerals }: SessionEndFact): boolean => !wasSilent && ephemerals === 0;

const recentOf = (ends: readonly SessionEndFact[], clock: RuleClock): SessionEndFact[] =>
  ends.filter(({ atMs }) => clock.isBefore(atMs + RECURRING.withinMs));

const firstOf = (periods: readonly { readonly fromMs: number }[]): number =>
  periods.reduce((first, { fromMs }) => Math.min(first, fromMs), Number.POSITIVE_INFINITY);

/** Makes a finding a warning if its expiries may have followed an outage, so that an alert says that clients were lost. */
function withOutageLevel(
  finding: FindingDraft,
  expiries: readonly Pick<SessionEndFact, 'fromMs' | 'atMs'>[],
  past: readonly Outage[],
  spans: readonly SessionCoverage[],
): FindingDraft {
  const isAfter = past.some(({ kind, start, end, ending }) => {
    if (
      kind !== 'ensemble' ||
      end === null ||
      ending !== 'recovered' ||
      end.atMs - start.atMs < OUTAGE_MIN_MS
    )
      return false;
    const untilMs = periodEndMs(spans, start.min, end.max);
    return expiries.some(({ fromMs, atMs }) => atMs >= end.atMs && fromMs <= untilMs);
  });
  return isAfter ? { ...finding, level: 'soon' } : finding;
}

/** Returns the finding about expiries without a known client, beside the sessions that ended for an unknown reason. */
function ofCount(n: number, { counts, expired, unknown }: ExpirySigns): Omit<FindingDraft, 'subject'> {
  const ended = unknown.filter((end) => expiriesAround(counts, end) > 0);
  const hosts = sortedUnique(ended.flatMap(({ host }) => host ?? []));
  const facts = {
    n,
    ended: ended.length,
    hosts,
    reportedBy: counts.length > 0 ? null : expired[0]?.reportedBy,
  };
  return {
    level: 'advice',
    value: n,
    sinceMs: firstOf([...counts, ...expired]),
    texts: localize((t) => t.sessionExpired.unnamed(facts)),
    pendingMs: OWN_NOTICED_MS,
    ...SEARCH,
  };
}

function ofHost(
  host: string,
  ends: readonly SessionEndFact[],
  nameOf: ProcessOf,
  isPartial: boolean,
  clock: RuleClock,
): FindingDraft {
  const isRepeating = new Set(recentOf(ends, clock).map(({ atMs }) => atMs)).size >= RECURRING.records;
  const facts = {
    host,
    processes: ends.flatMap(({ alias }) => nameOf(alias) ?? []),
    n: ends.length,
    isPartial,
    silent: ends.filter(({ wasSilent }) => wasSilent).length,
    reportedBy: ends.find(({ reportedBy }) => reportedBy !== null)?.reportedBy ?? null,
    timeoutMs: ends.at(-1)?.timeoutMs ?? null,
    ephemerals: ends.reduce((sum, { ephemerals }) => sum + ephemerals, 0),
  };
  return {
    ...aboutClient(host),
    // Every process that is killed leaves a session to expire.
    level: facts.silent > 0 || isRepeating ? 'soon' : 'advice',
    value: ends.length,
    sinceMs: firstOf(ends),
    texts: localize((t) => ({
      ...t.sessionExpired.found(facts),
      ...(isRepeating && { fix: t.sessionExpired.recurring }),
    })),
    ...SEARCH,
  };
}
