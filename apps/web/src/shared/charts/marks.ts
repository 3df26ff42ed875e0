import { diagramNames } from '@vivarium/base';
import type { FailoverSummary, SeriesPage, StateSpan } from '@vivarium/contract';
import { isMute, startBoundsOf } from '@vivarium/timeline';
import type { Values } from './charts.ts';

/** A drop in uptime counts as a restart only if it exceeds this tolerance. Between polls, uptime is an estimate. */
const POLL_SKEW_MS = 1_000;
/** The members start at most this long before their first election, and report a mode at most this long after it. */
const STARTUP_MS = { before: 60_000, after: 5_000 };

/** An election or a restart on the time axis. */
export type TimeAxisMark =
  | { readonly kind: 'election'; readonly atMs: number; readonly failover: number | null }
  | { readonly kind: 'restart'; readonly atMs: number; readonly member: string };

/**
 * Returns the elections and restarts to mark on the time axis. Elections come from the failover recordings and
 * from leader changes in the metrics. Restarts are inferred from drops in uptime that no election explains.
 */
export function marksOf(page: SeriesPage, failovers: readonly FailoverSummary[]): readonly TimeAxisMark[] {
  const { fromMs, stepMs, count, members } = page;
  const toMs = fromMs + stepMs * count;
  const recorded = failovers
    .map((each) => ({ ...each, startedAtMs: electedAtMs(each) }))
    .filter(({ startedAtMs }) => startedAtMs >= fromMs && startedAtMs < toMs)
    // Skip recordings in which the leader only stopped answering for a while and no election took place.
    .filter(
      ({ fromLeader, toLeader, toEpoch }) =>
        toEpoch !== null || (toLeader !== null && fromLeader !== toLeader),
    )
    .map(({ startedAtMs: atMs, id }): TimeAxisMark => ({ kind: 'election', atMs, failover: id }));
  const isNear = (marks: readonly TimeAxisMark[], atMs: number) =>
    marks.some((mark) => Math.abs(mark.atMs - atMs) <= 2 * stepMs);
  const timeAxisMarks: TimeAxisMark[] = [...recorded];
  let leader: number | null = null;
  for (let step = 0; step < count; step += 1) {
    const now = leaderAt(page, step);
    const atMs = fromMs + step * stepMs;
    if (now !== null && leader !== null && now !== leader && !isNear(recorded, atMs))
      timeAxisMarks.push({ kind: 'election', atMs, failover: null });
    leader = now ?? leader;
  }
  const names = diagramNames(members.map(({ name }) => name));
  const elections = [...timeAxisMarks];
  for (const [index, { averages }] of members.entries())
    for (const step of fallsIn(averages.uptimeMs ?? [])) {
      const atMs = fromMs + step * stepMs;
      const wasAway = averages.uptimeMs?.[step - 1] === null;
      if (wasAway || !isNear(elections, atMs))
        timeAxisMarks.push({ kind: 'restart', atMs, member: names[index] ?? '' });
    }
  return timeAxisMarks.sort((a, b) => a.atMs - b.atMs);
}

/** An election that was not seen is marked where its result was, and one after a lost quorum where that returned. */
function electedAtMs(summary: FailoverSummary): number {
  const { startedAtMs, endedAtMs, gapSinceMs, gapMs, cause } = summary;
  const hasWaited = cause.kind === 'quorumLost' || cause.kind === 'beforeStart' || cause.members?.length;
  if (!hasWaited) return startBoundsOf(summary)?.max ?? startedAtMs;
  return gapSinceMs === null || gapMs === null ? (endedAtMs ?? startedAtMs) : gapSinceMs + gapMs;
}

/** Members that Vivarium starts are not serving until their first election ends. Leaves out that time, which is no outage. */
export function withoutStartup(page: SeriesPage, failovers: readonly FailoverSummary[]): SeriesPage {
  const startup = failovers.findLast(({ cause }) => cause.kind === 'started');
  if (startup?.endedAtMs == null) return page;
  const { startedAtMs, endedAtMs } = startup;
  const members = page.members.map((member) => {
    const all = member.states ?? [];
    const served = all.findIndex(({ state }) => state === 'serving');
    const servedMs = all[served]?.fromMs ?? Number.POSITIVE_INFINITY;
    if (servedMs > endedAtMs + STARTUP_MS.after || (all[0]?.fromMs ?? 0) < startedAtMs - STARTUP_MS.before)
      return member;
    const states = all.slice(served);
    const silent = member.silent.filter((step) => {
      const fromMs = page.fromMs + step * page.stepMs;
      const isOut = (span: StateSpan): boolean =>
        span.state !== 'serving' && span.fromMs < fromMs + page.stepMs;
      return fromMs > servedMs || states.some(isOut);
    });
    return { ...member, states, silent };
  });
  return { ...page, members };
}

/** Returns the state that names a stall: the longest one without service in a period, or `silent` if none is recorded. */
export function stallState(states: readonly StateSpan[], fromMs: number, toMs: number): StateSpan['state'] {
  const overlapMs = (span: StateSpan): number => Math.min(span.toMs, toMs) - Math.max(span.fromMs, fromMs);
  const spans = states.filter(
    (span) => (isMute(span.state) || span.state === 'notServing') && overlapMs(span) > 0,
  );
  return spans.sort((a, b) => overlapMs(b) - overlapMs(a))[0]?.state ?? 'silent';
}

/** Returns the id of the member that was leader for more than half of a time step; null if there is no such member. */
export function leaderAt({ members }: SeriesPage, step: number): number | null {
  return members.find(({ averages }) => (averages.leads?.[step] ?? 0) > 0.5)?.id ?? null;
}

/** Returns the time steps in which a member's uptime dropped. It restarted, or joined a leader again. */
function fallsIn(uptimes: Values): number[] {
  const falls: number[] = [];
  let before: number | null = null;
  for (const [step, uptime] of uptimes.entries()) {
    if (uptime === null) continue;
    if (before !== null && uptime < before - POLL_SKEW_MS) falls.push(step);
    before = uptime;
  }
  return falls;
}
