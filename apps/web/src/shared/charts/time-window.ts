import type { MemberSeries, SeriesPage } from '@vivarium/contract';
import { HOUR_MS } from '@vivarium/timeline';
import { METRIC_RANGES, type MetricRange, type MetricsSearch } from '../url/metrics-search.ts';

const RANGE_MS: Readonly<Record<MetricRange, number>> = {
  '15m': HOUR_MS / 4,
  '1h': HOUR_MS,
  '6h': 6 * HOUR_MS,
  '24h': 24 * HOUR_MS,
  '7d': 168 * HOUR_MS,
  '90d': 2_160 * HOUR_MS,
};
/** The server samples the metrics at each multiple of this time, ms. */
export const SAMPLE_MS = 10_000;
/** Fewest steps that a time axis is shortened to. */
const STEPS_MIN = 6;
/** Longest range that is selected by default. */
export const USUAL: MetricRange = '24h';

/** A part of the time axis, ms since 1970. */
export interface TimeWindow {
  readonly fromMs: number;
  readonly toMs: number;
}

/** Returns the candidates for the default range. A range is omitted if the next shorter one already covers all recorded data. */
export function rangesWithData(sinceMs: number | null, nowMs: number): readonly MetricRange[] {
  const ageMs = sinceMs === null ? 0 : nowMs - sinceMs;
  const candidates = METRIC_RANGES.filter((range) => RANGE_MS[range] >= HOUR_MS);
  return candidates.filter((_, index) => {
    const shorter = candidates[index - 1];
    return shorter === undefined || ageMs > RANGE_MS[shorter];
  });
}

/** Returns the range in the URL. Defaults to the longest range in `offered` that is at most a day. */
export function rangeOf({ range }: MetricsSearch, offered: readonly MetricRange[]): MetricRange {
  if (range !== undefined) return range;
  return offered.findLast((each) => RANGE_MS[each] <= RANGE_MS[USUAL]) ?? '1h';
}

/** Returns the zoomed interval in the URL, or else `range` ending now. */
export function windowOf({ from, to }: MetricsSearch, range: MetricRange, nowMs: number): TimeWindow {
  if (from !== undefined && to !== undefined) return { fromMs: Number(from), toMs: Number(to) };
  return { fromMs: nowMs - RANGE_MS[range], toMs: nowMs };
}

export function windowOfPage({ fromMs, count, stepMs }: SeriesPage): TimeWindow {
  return { fromMs, toMs: fromMs + count * stepMs };
}

/** Drops the time steps before the first record of any member. */
export function fitToData(page: SeriesPage): SeriesPage {
  const firsts = page.members.flatMap(({ silent, averages }) => [
    ...silent,
    ...Object.values(averages).map((values) => values.findIndex((value) => value !== null)),
  ]);
  const dropped = Math.max(0, Math.min(page.count - STEPS_MIN, ...firsts.filter((step) => step >= 0)));
  const slice = (series: MemberSeries['averages']): MemberSeries['averages'] =>
    Object.fromEntries(Object.entries(series).map(([name, values]) => [name, values.slice(dropped)]));
  return {
    ...page,
    fromMs: page.fromMs + dropped * page.stepMs,
    count: page.count - dropped,
    members: page.members.map((member) => ({
      ...member,
      silent: member.silent.map((step) => step - dropped),
      averages: slice(member.averages),
      peaks: slice(member.peaks),
    })),
  };
}
