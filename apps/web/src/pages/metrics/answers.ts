import {
  type FailoverSummary,
  type GrowthView,
  LARGE_ZNODE_SHARE,
  type MemberSeries,
  type SeriesPage,
} from '@vivarium/contract';
import { CHARTS, type ChartName, ZNODE_MAX_BYTES } from './chart-kinds.ts';
import { joinedValues, lastOf, type Values } from './charts.ts';
import { leaderAt } from './marks.ts';

/** Conclusions of the Metrics page's four sections, as data. `answer-text.ts` turns them into sentences. */
export interface Answers {
  readonly pace:
    | { readonly is: 'waiting' | 'behind'; readonly member: string; readonly n: number }
    | { readonly is: 'leaderless' }
    | { readonly is: 'fine'; readonly gap: { readonly ms: number; readonly atMs: number } | null }
    | { readonly is: 'unknown' };
  readonly slow:
    | (SlowMember & { readonly is: 'slow' })
    | (SlowMember & { readonly is: 'was'; readonly untilMs: number })
    | { readonly is: 'fine'; readonly ms: number }
    | { readonly is: 'unknown' };
  readonly growth:
    | { readonly is: 'subtree'; readonly path: string; readonly perDay: number }
    | { readonly is: 'znodes'; readonly n: number }
    | { readonly is: 'fine' | 'unknown' };
  readonly limits:
    | {
        readonly is: 'near' | 'fine';
        readonly what: ChartName;
        readonly member: string;
        readonly percent: number;
      }
    | { readonly is: 'unknown' };
}

interface SlowMember {
  readonly member: string;
  readonly why: 'disk' | 'pauses' | 'requests';
  readonly ms: number;
}

/** A member with more outstanding requests than this is not keeping up. */
const WAITING = 10;
const BEHIND = 500;
/**
 * Thresholds for a slow member, ms. To count as slow, a member must also exceed the median of the other members by the
 * factor `SLOWER`.
 */
const SLOW_MS = { latencyMs: 20, fsyncMs: 30 } as const;
const SLOWER = 3;
/** A member is reported only if it stays slow for this many consecutive data points and for at least `SLOW_FOR_MS`. */
const STEPS = 3;
const SLOW_FOR_MS = 60_000;
const NEAR_LIMIT = 0.85;
/** Growth below this fraction over the displayed range is not reported. */
const GROWN = 0.01;
const GROWN_A_DAY = 50;

/**
 * Draws the conclusions that the Metrics page shows.
 * @param endsInOutage whether the ensemble has no quorum at the end of the time range. The samples cannot show this,
 * because members report no metrics during an outage.
 */
export function answersOf(
  page: SeriesPage,
  failovers: readonly FailoverSummary[],
  growth: GrowthView | null,
  endsInOutage = false,
): Answers {
  return {
    pace: endsInOutage ? { is: 'leaderless' } : paceOf(page, failovers),
    slow: slowOf(page),
    growth: growthOf(page, growth),
    limits: limitsOf(page),
  };
}

function paceOf(page: SeriesPage, failovers: readonly FailoverSummary[]): Answers['pace'] {
  const { members, fromMs, stepMs, count } = page;
  const most = (name: 'outstanding' | 'lag') =>
    members
      .map((member) => ({ member: member.name, n: Math.round(recent(member.averages[name]) ?? 0) }))
      .reduce((one, other) => (other.n > one.n ? other : one), { member: '', n: 0 });
  const known = newestStep(members, 'outstanding');
  if (known === null) return { is: 'unknown' };
  if (members.length > 1 && leaderAt(page, known) === null) return { is: 'leaderless' };
  const waiting = most('outstanding');
  if (waiting.n > WAITING) return { is: 'waiting', ...waiting };
  const behind = most('lag');
  if (behind.n > BEHIND) return { is: 'behind', ...behind };
  const gaps = failovers
    .filter(({ startedAtMs }) => startedAtMs >= fromMs && startedAtMs < fromMs + count * stepMs)
    .map(({ gapMs, startedAtMs }) => ({ ms: gapMs ?? 0, atMs: startedAtMs }));
  const longest = gaps.reduce((one, other) => (other.ms > one.ms ? other : one), { ms: 0, atMs: 0 });
  return { is: 'fine', gap: longest.ms > 0 ? longest : null };
}

function slowOf({ members, fromMs, stepMs, count }: SeriesPage): Answers['slow'] {
  const latency = lastOf(joinedValues(members, 'latencyMs', 'average'));
  if (latency === null) return { is: 'unknown' };
  const newest = newestStep(members, 'latencyMs') ?? count - 1;
  const least = Math.max(STEPS, SLOW_FOR_MS / stepMs);
  let found: { readonly member: MemberSeries; readonly step: number } | null = null;
  for (const member of members) {
    let row = 0;
    for (let step = 0; step < count; step += 1) {
      row = isSlow(members, member, step) ? row + 1 : 0;
      if (row >= least && step > (found?.step ?? -1)) found = { member, step };
    }
  }
  if (found === null) return { is: 'fine', ms: latency };
  const { member, step } = found;
  const figure = (name: 'latencyMs' | 'fsyncMs' | 'jvmPauseMs') => member.averages[name]?.[step] ?? 0;
  const isDisk = figure('fsyncMs') > SLOW_MS.fsyncMs;
  const why = isDisk ? 'disk' : figure('jvmPauseMs') > 1_000 ? 'pauses' : 'requests';
  const slow = { member: member.name, why, ms: figure(isDisk ? 'fsyncMs' : 'latencyMs') } as const;
  if (step >= newest - 1) return { is: 'slow', ...slow };
  return { is: 'was', ...slow, untilMs: fromMs + (step + 1) * stepMs };
}

/** Whether a member was much slower than the others. */
function isSlow(members: readonly MemberSeries[], member: MemberSeries, step: number): boolean {
  return (['latencyMs', 'fsyncMs'] as const).some((name) => {
    const own = member.averages[name]?.[step] ?? 0;
    if (own <= SLOW_MS[name]) return false;
    const others = members
      .filter((each) => each !== member)
      .map((each) => each.averages[name]?.[step] ?? null);
    const known = others.filter((value) => value !== null).sort((a, b) => a - b);
    return own > SLOWER * (known[Math.floor(known.length / 2)] ?? 0);
  });
}

function growthOf({ members }: SeriesPage, growth: GrowthView | null): Answers['growth'] {
  const [subtree] = growth?.subtrees ?? [];
  if (subtree !== undefined && subtree.nodesPerDay >= GROWN_A_DAY)
    return { is: 'subtree', path: subtree.path, perDay: Math.round(subtree.nodesPerDay) };
  const znodes = joinedValues(members, 'znodes', 'highest').filter((value) => value !== null);
  const [first] = znodes;
  const last = znodes.at(-1);
  if (first === undefined || last === undefined) return { is: 'unknown' };
  const n = Math.round(last - first);
  return n > Math.max(GROWN * first, 10) ? { is: 'znodes', n } : { is: 'fine' };
}

function limitsOf({ members }: SeriesPage): Answers['limits'] {
  const shares = CHARTS.limits.flatMap(({ name, limit }) =>
    members.flatMap((member) => {
      // Use only recent samples, so that a metric that is no longer reported is ignored.
      const value = recent(member.averages[name]);
      const most = typeof limit === 'number' ? ZNODE_MAX_BYTES : limit && lastOf(member.averages[limit]);
      return value === null || !most ? [] : [{ what: name, member: member.name, share: value / most }];
    }),
  );
  shares.sort((a, b) => b.share - a.share);
  const near = shares.find(
    (each) => each.share >= (each.what === 'largestZnodeBytes' ? LARGE_ZNODE_SHARE : NEAR_LIMIT),
  );
  const closest = near ?? shares[0];
  if (closest === undefined) return { is: 'unknown' };
  const { what, member, share } = closest;
  return { is: near === undefined ? 'fine' : 'near', what, member, percent: Math.round(100 * share) };
}

/** Returns the average of the newest data points, so that a single spike does not decide the result. */
function recent(values: Values | undefined): number | null {
  const known = (values ?? []).slice(-STEPS - 1).filter((value) => value !== null);
  return known.length === 0 ? null : known.reduce((sum, value) => sum + value, 0) / known.length;
}

/** Returns the index of the newest time step in which any member reported this metric. */
function newestStep(members: readonly MemberSeries[], name: ChartName): number | null {
  const steps = members.map(({ averages }) =>
    (averages[name] ?? []).findLastIndex((value) => value !== null),
  );
  const newest = Math.max(-1, ...steps);
  return newest < 0 ? null : newest;
}
