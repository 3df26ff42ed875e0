import { grouped } from '@vivarium/base';
import type { MissingData } from '../../engine/collector.ts';
import { diagnostic, inServerLog, LAST_ERRORS } from '../../engine/diagnostic-command.ts';
import { defineRule, type FindingDraft, type RuleClock } from '../../engine/rule.ts';
import { aboutClient, aboutEnsemble } from '../../engine/subjects.ts';
import { counterIncrease, type MemberAnswer } from '../../facts/member-history.ts';
import { type Metrics, metric, mntr } from '../../facts/mntr.ts';
import { ownerChanges } from '../../facts/owner-changes.ts';
import { type ProcessOf, processNames } from '../../facts/process-names.ts';
import { apacheRelease } from '../../facts/releases.ts';
import { serverLogs } from '../../facts/server-logs.ts';
import {
  type ExpirySigns,
  isOverdue,
  overlapping,
  type SessionEnd,
  sessionEnds,
} from '../../facts/session-ends.ts';
import { sessions } from '../../facts/sessions.ts';
import { status } from '../../facts/status.ts';
import { awaitingRepeat } from './connect-gaps.ts';
import { groupByTime, hostOfEnd, sessionsIn } from './expiry-groups.ts';
import { localize } from './localize.ts';
import { changingOwners, lateClients } from './lost-sessions.ts';

/** A short run of `doctor` waits for a silent session that expires within this time, ms. */
const AWAITED_MS = 12_000;
/** Vivarium notices within this time that a counted session was its own, ms. */
const OWN_NOTICED_MS = 10_000;
/**
 * Expiries keep coming if this many were seen in separate readings within this time. It always holds three readings of
 * `mntr`, which are 24 s apart. A cron job that runs every minute leaves fewer.
 */
const RECURRING = { readings: 3, withinMs: 80_000 };
/** Sessions that were only left behind are reported if this many expire within `RECURRING.withinMs`. */
const LEAKED_MIN = 15;
const SEARCH = diagnostic(inServerLog('Expiring session'));

export const sessionExpired = defineRule({
  id: 'session-expired',
  area: 'clients',
  level: 'soon',
  title: localize((t) => t.sessionExpired.title),
  when: 'any of the following: a session expired in the last 10 minutes while its client was connected but silent; one host’s sessions keep expiring; sessions keep expiring although their clients did not disconnect; the logs show a host reconnecting too late twice; or an ephemeral znode was recreated by a new session 4 times. Other expirations are Advice; sessions with no connection and no ephemeral znodes are reported only if 15 expire in 80 s',
  alert: { forMs: 0, resolveAfterMs: 60_000 },
  needs: { sessionEnds, status },
  uses: { sessions, mntr, processNames, serverLogs, ownerChanges },
  check(
    {
      sessionEnds: signs,
      status: { members },
      sessions: listed,
      mntr: answers = [],
      processNames: nameOf = () => null,
      serverLogs: logs = null,
      ownerChanges: comebacks = new Map(),
    },
    context,
  ) {
    const logFacts = { status: { members }, serverLogs: logs };
    const late = lateClients(logFacts, context);
    const owners = changingOwners(comebacks, logFacts, context);
    if (signs.ends === null && signs.expired === null) {
      const gaps = [...context.gapsOf(sessions), ...context.gapsOf(mntr)];
      if (gaps.length === 0)
        gaps.push({ code: 'noExpiries', reason: localize((t) => t.silentSession.noExpiries) });
      if (late.some(({ level }) => level === 'soon'))
        return { findings: groupByTime(late, [], nameOf, context.listed), gaps };
      return {
        findings: [...owners.findings, ...groupByTime(late, [], nameOf, context.listed)],
        gaps: [...gaps, ...owners.gaps],
      };
    }
    const expired = signs.confirmed;
    const isLeak = recentExpiries(signs, context) >= LEAKED_MIN;
    const suspected = new Set([...expired, ...(signs.ends ?? []).filter(({ wasSilent }) => wasSilent)]);
    const ignored = isLeak ? [] : [...suspected].filter((end) => !end.isOwn && isLeftBehind(end));
    const named = expired.filter(
      (end) => !end.isOwn && end.address !== null && (isLeak || !isLeftBehind(end)),
    );
    const own = (signs.ends ?? []).filter(({ isOwn }) => isOwn).length + signs.ownUnlisted;
    const counted =
      signs.expired?.reduce((sum, { by }) => sum + by, 0) ??
      expired.filter(({ isOwn }) => !isOwn).length + own;
    const hosts = grouped(named, hostOfEnd);
    const overdue = grouped(
      (signs.ends ?? []).filter(({ isOwn }) => !isOwn),
      hostOfEnd,
    );
    const isPartial = (host: string): boolean =>
      counted > named.length + ignored.length + own ||
      (overdue.get(host)?.length ?? 0) > (hosts.get(host)?.length ?? 0);
    const inDumps = [...hosts].map(([host, ends]) =>
      ofHost(host, ends, nameOf, keepComing(ends, signs, context), isPartial(host)),
    );
    const parts = [...grouped([...inDumps, ...late], ({ subject }) => subject.name).values()].map(
      (all) => all.find(({ level }) => level === 'soon') ?? all[0],
    );
    const findings = groupByTime(parts, named, nameOf, context.listed, isPartial);
    const explained = sessionsIn(parts) + ignored.length + own + signs.undecided;
    const isApache =
      answers.length === members.length && members.every(({ version }) => apacheRelease(version));
    const isUnclosed = isApache && areUnclosed(answers) && findings.every(({ level }) => level === 'advice');
    const rises = (signs.expired ?? []).filter(({ atMs }) => context.isBefore(atMs + RECURRING.withinMs));
    const isCutOff = isUnclosed && readingsOf(rises) - own >= RECURRING.readings;
    if (isCutOff) {
      const value = recentExpiries(signs, context);
      const texts = localize((t) => t.sessionExpired.unclosed(value));
      findings.push({
        ...aboutEnsemble(members),
        key: 'closed-by-member',
        value,
        texts,
        ...diagnostic(LAST_ERRORS),
      });
    }
    const isUnexplained =
      counted - explained >= RECURRING.readings && findings.every(({ level }) => level === 'advice');
    if (isUnexplained && owners.findings.length > 0) findings.push(...owners.findings);
    else if (counted > explained) {
      const value = counted - explained;
      const texts = localize((t) => t.sessionExpired.unnamed(value));
      findings.push({
        ...aboutEnsemble(members),
        level: 'advice',
        value,
        texts,
        pendingMs: OWN_NOTICED_MS,
        ...SEARCH,
      });
    }
    const isCheckUp = Number.isFinite(context.waitMs(Number.POSITIVE_INFINITY));
    const atMs = listed?.expiriesAtMs ?? 0;
    const isAwaited = listed?.sessions.some(
      (each) => !each.isOwn && isOverdue(each, atMs) && (each.expiresMs ?? 0) - atMs < AWAITED_MS,
    );
    const gaps: MissingData[] = isUnclosed && !isCutOff && rises.length > own ? awaitingRepeat(context) : [];
    if (isCheckUp && isAwaited && findings.length === 0)
      gaps.push({ code: 'awaited', reason: localize((t) => t.sessionExpired.awaited), isPending: true });
    return { findings, gaps };
  },
});

/** Whether a session's process ended without closing it, as a script does, and nothing depended on the session. */
const isLeftBehind = ({ silence, ephemerals }: SessionEnd): boolean =>
  silence === 'closed' && ephemerals === 0;

/**
 * Whether far more sessions have expired than clients have closed connections. A process that exits closes its
 * connection, which Apache counts as a drop. It does not count one that it closes itself, as after a failed login.
 */
function areUnclosed(answers: readonly MemberAnswer<Metrics>[]): boolean {
  const sum = (name: string, missing: number): number =>
    answers.reduce((all, { value }) => all + (metric(value, name) ?? missing), 0);
  const expired = sum('stale_sessions_expired', 0);
  // A member's restart resets only its own total, so the recent drops must be few too.
  const recent = (name: string): number =>
    answers.reduce(
      (all, each) =>
        all + (counterIncrease(each, (value) => metric(value, name), RECURRING.withinMs)?.by ?? 0),
      0,
    );
  return (
    expired >= RECURRING.readings &&
    sum('connection_drop_count', Infinity) <= expired / 3 &&
    recent('connection_drop_count') <= recent('stale_sessions_expired') / 3
  );
}

function recentExpiries({ expired, confirmed }: ExpirySigns, clock: RuleClock): number {
  const rises = expired ?? confirmed.map(({ atMs }) => ({ atMs, by: 1 }));
  return rises.reduce((sum, { atMs, by }) => (clock.isBefore(atMs + RECURRING.withinMs) ? sum + by : sum), 0);
}

const readingsOf = (all: readonly { readonly atMs: number }[]): number =>
  new Set(all.map(({ atMs }) => atMs)).size;

/** Whether the expiries of the host with `ends` keep coming. */
function keepComing(
  ends: readonly SessionEnd[],
  { expired, confirmed, ends: listed }: ExpirySigns,
  clock: RuleClock,
): boolean {
  if (readingsOf(ends) < 2) return false;
  const isRecent = ({ atMs }: { readonly atMs: number }): boolean =>
    clock.isBefore(atMs + RECURRING.withinMs);
  if (readingsOf(ends.filter(isRecent)) >= RECURRING.readings) return true;
  // Short sessions are often seen too late for a name, so an expiry that is nobody else's may be this host's.
  const rises = (expired ?? []).filter(isRecent);
  const ofThis = new Set(ends);
  const isConfirmed = new Set(confirmed);
  // If this host's sessions own ephemeral znodes, one without any is that of another client, such as a script.
  const ownsZnodes = ends.every(({ ephemerals }) => ephemerals > 0);
  const isOfOther = (end: SessionEnd): boolean =>
    ((end.isOwn || end.address !== null) && (isConfirmed.has(end) || end.wasSilent)) ||
    (ownsZnodes && end.ephemerals === 0);
  const ofOthers = (listed ?? []).filter(
    (end) => isOfOther(end) && !ofThis.has(end) && overlapping(end, rises).length > 0,
  );
  const left = rises.reduce((sum, { by }) => sum + by, 0) - ofOthers.length;
  return Math.min(left, readingsOf(rises)) >= RECURRING.readings;
}

function ofHost(
  host: string,
  ends: readonly SessionEnd[],
  nameOf: ProcessOf,
  isRepeating: boolean,
  isPartial: boolean,
): FindingDraft {
  const silence =
    (['open', 'closed'] as const).find((each) => ends.some((end) => end.silence === each)) ?? 'unknown';
  const timeoutMs = ends.at(-1)?.timeoutMs ?? null;
  const facts = {
    host,
    processes: ends.flatMap(({ alias }) => nameOf(alias) ?? []),
    n: ends.length,
    isPartial,
    wasConnected: silence === 'open',
    timeoutMs,
    ephemerals: ends.reduce((sum, { ephemerals }) => sum + ephemerals, 0),
  } as const;
  return {
    ...aboutClient(host),
    // Every process that is killed leaves a session to expire.
    level:
      silence === 'open' || (isRepeating && (silence !== 'closed' || facts.ephemerals > 0))
        ? 'soon'
        : 'advice',
    value: ends.length,
    texts: localize((t) => ({
      ...t.sessionExpired.found(facts),
      ...(isRepeating && { fix: t.sessionExpired.recurring }),
    })),
    ...SEARCH,
  };
}
