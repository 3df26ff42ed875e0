import { DAY_MS } from '@vivarium/timeline';
import { TIERS, type Tier } from './ring-layout.ts';

/** Possible intervals between two points of a chart, ms. */
const STEPS_MS = [
  10, 20, 30, 60, 120, 300, 600, 900, 1_800, 3_600, 7_200, 10_800, 21_600, 43_200, 86_400,
].map((seconds) => 1_000 * seconds);
/** Maximum age of a query's start, ms: the 90 days of retention, plus one day for the longest chart step. */
const OLDEST_MS = 91 * DAY_MS;

/** Resolution of a metrics query: which ring buffer to read, and the time intervals to aggregate its rows into. */
export interface Resolution {
  readonly tier: Tier;
  /** Start time of the chart's first interval. */
  readonly fromMs: number;
  readonly stepMs: number;
  readonly count: number;
}

/** Chooses the finest resolution that is still retained at `fromMs` and covers the range in `points` steps. */
export function pickRing(fromMs: number, toMs: number, nowMs: number, points: number): Resolution {
  const from = Math.min(Math.max(fromMs, nowMs - OLDEST_MS), nowMs);
  const to = Math.min(Math.max(toMs, from), nowMs);
  const coarsest = { tier: TIERS[2], stepMs: STEPS_MS.at(-1) as number };
  const { tier, stepMs } =
    STEPS_MS.filter((step) => step * points >= to - from)
      .map((step) => ({ tier: ringFor(step, nowMs - from), stepMs: step }))
      .find((each): each is typeof coarsest => each.tier !== null) ?? coarsest;
  const start = Math.floor(from / stepMs);
  return { tier, fromMs: start * stepMs, stepMs, count: Math.floor(to / stepMs) - start + 1 };
}

/** Returns the coarsest ring buffer whose interval divides `stepMs` and that reaches back `ageMs`; null if none. */
function ringFor(stepMs: number, ageMs: number): Tier | null {
  const fits = TIERS.filter((tier) => stepMs % tier.stepMs === 0 && ageMs <= tier.slots * tier.stepMs);
  return fits.at(-1) ?? null;
}
