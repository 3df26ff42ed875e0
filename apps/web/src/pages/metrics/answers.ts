import type { FailoverSummary, Finding, GrowthView, HealthView, SeriesPage } from '@vivarium/contract';
import { shortNameIn } from '../../shared/short-names.ts';
import type { Question } from './chart-kinds.ts';
import { joinedValues } from './charts.ts';

/** The rules that answer each question of the Metrics page. */
const RULES: Readonly<Record<Question, readonly string[]>> = {
  pace: ['no-leader', 'outstanding', 'slow-requests', 'lag'],
  slow: ['slow-disk', 'member-pauses', 'slow-requests', 'outstanding', 'lag'],
  growth: ['znodes', 'leaked-znodes', 'growing-queue', 'replication-queue', 'no-purge'],
  limits: [
    'open-files',
    'host-connections',
    'large-znode',
    'heavy-session',
    'zxid-rollover',
    'counter-overflow',
    'small-heap',
  ],
};

/** Rules that see a limit only after it was exceeded, so that their silence says nothing. */
const EXCEEDED = ['oversized-request', 'oversized-transaction'];

export interface Checks extends Pick<HealthView, 'passed' | 'unchecked'> {
  readonly findings: readonly Finding[];
  /** Set while it is not known whether the ensemble serves. */
  readonly isUnobserved?: boolean;
}

/** The answer of the checks to one question. It is `fine` only if all of its checks have passed. */
export interface Answer extends Checks {
  readonly is: 'found' | 'fine' | 'unknown';
}

export function answerOf(question: Question, checks: Checks): Answer {
  if (question === 'pace' && checks.isUnobserved)
    return { is: 'unknown', findings: [], passed: [], unchecked: [] };
  const isOwn = ({ rule }: Pick<Finding, 'rule'>): boolean => RULES[question].includes(rule);
  // A finding with a date is about a limit, whichever rule made it. The date of a client is its session's expiry.
  const isLimit = ({ rule, dueMs, subject }: Finding): boolean =>
    EXCEEDED.includes(rule) || (dueMs !== null && subject.kind !== 'client');
  const findings = checks.findings.filter((each) => isOwn(each) || (question === 'limits' && isLimit(each)));
  const passed = checks.passed.filter(isOwn);
  const unchecked = checks.unchecked.filter(isOwn);
  const isFine = passed.length > 0 && unchecked.length === 0;
  return { is: findings.length > 0 ? 'found' : isFine ? 'fine' : 'unknown', findings, passed, unchecked };
}

/** Facts from the samples of the displayed range. The checks know only the present. */
export interface Recorded {
  /** The longest write outage. */
  readonly gap: {
    readonly ms: number;
    readonly atMs: number;
    readonly boundsMs?: FailoverSummary['gapBoundsMs'];
  } | null;
  /** The last period in which a member's fsync was above the limit of the rule `slow-disk`. */
  readonly slowDisk: { readonly member: string; readonly ms: number; readonly untilMs: number } | null;
  /** Change in the number of znodes between the first and the last sample. */
  readonly znodes: { readonly n: number; readonly spanMs: number } | null;
  readonly subtree: { readonly path: string; readonly perDay: number } | null;
}

/** The rule judges the average of a minute, so shorter periods are left out, ms. */
const SLOW_FOR_MS = 60_000;

/** @param fsyncLimitMs the limit of the rule `slow-disk`; undefined if it is switched off or not known yet */
export function recordedOf(
  page: SeriesPage,
  failovers: readonly FailoverSummary[],
  growth: GrowthView | null,
  fsyncLimitMs: number | undefined,
): Recorded {
  const [subtree] = growth?.subtrees ?? [];
  const perDay = Math.round(subtree?.nodesPerDay ?? 0);
  return {
    gap: longestGap(page, failovers),
    slowDisk: fsyncLimitMs === undefined ? null : lastSlowDisk(page, fsyncLimitMs),
    znodes: znodeChange(page),
    subtree: subtree === undefined || perDay <= 0 ? null : { path: subtree.path, perDay },
  };
}

function longestGap(
  { fromMs, stepMs, count }: SeriesPage,
  failovers: readonly FailoverSummary[],
): Recorded['gap'] {
  const longest = failovers
    .filter(({ startedAtMs }) => startedAtMs >= fromMs && startedAtMs < fromMs + count * stepMs)
    .map(({ gapMs, gapBoundsMs, startedAtMs }) => ({
      ms: gapMs ?? 0,
      atMs: startedAtMs,
      boundsMs: gapBoundsMs,
    }))
    .reduce((one, other) => (other.ms > one.ms ? other : one), { ms: 0, atMs: 0, boundsMs: undefined });
  return longest.ms > 0 ? longest : null;
}

function lastSlowDisk({ members, fromMs, stepMs }: SeriesPage, limitMs: number): Recorded['slowDisk'] {
  let last: Recorded['slowDisk'] = null;
  for (const { id, averages } of members) {
    let slowMs = 0;
    for (const [step, ms] of (averages.fsyncMs ?? []).entries()) {
      slowMs = ms !== null && ms > limitMs ? slowMs + stepMs : 0;
      const untilMs = fromMs + (step + 1) * stepMs;
      if (ms !== null && slowMs >= SLOW_FOR_MS && (last === null || untilMs > last.untilMs))
        last = { member: shortNameIn(members, id), ms, untilMs };
    }
  }
  return last;
}

function znodeChange({ members, stepMs }: SeriesPage): Recorded['znodes'] {
  const counts = joinedValues(members, 'znodes', 'highest');
  const first = counts.findIndex((value) => value !== null);
  const last = counts.findLastIndex((value) => value !== null);
  if (first === last) return null;
  return { n: Math.round((counts[last] ?? 0) - (counts[first] ?? 0)), spanMs: (last - first) * stepMs };
}
