import { HOUR_MS } from '@vivarium/timeline';
import { METRIC_RANGES, type MetricRange, type MetricsSearch } from '../../shared/url/metrics-search.ts';

const RANGE_MS: Readonly<Record<MetricRange, number>> = {
  '1h': HOUR_MS,
  '6h': 6 * HOUR_MS,
  '24h': 24 * HOUR_MS,
  '7d': 168 * HOUR_MS,
  '90d': 2_160 * HOUR_MS,
};
/** Shorter windows that are shown instead of the one-hour range while all recorded data still fits into them. */
const YOUNG_SPANS_MS = [HOUR_MS / 12, HOUR_MS / 4, HOUR_MS / 2];
/** Longest range that is selected by default. */
const USUAL: MetricRange = '24h';

/** A part of the time axis, ms since 1970. */
export interface TimeWindow {
  readonly fromMs: number;
  readonly toMs: number;
}

/** Returns the time ranges to offer. A range is omitted if the next shorter one already covers all recorded data. */
export function rangesWithData(sinceMs: number | null, nowMs: number): readonly MetricRange[] {
  const ageMs = sinceMs === null ? 0 : nowMs - sinceMs;
  return METRIC_RANGES.filter((_, index) => {
    const shorter = METRIC_RANGES[index - 1];
    return shorter === undefined || ageMs > RANGE_MS[shorter];
  });
}

/** Returns the range in the URL. Defaults to the longest range in `offered` that is at most a day. */
export function rangeOf({ range }: MetricsSearch, offered: readonly MetricRange[]): MetricRange {
  if (range !== undefined) return range;
  return offered.findLast((each) => RANGE_MS[each] <= RANGE_MS[USUAL]) ?? '1h';
}

/**
 * Returns the time window to display. If the URL has a zoomed interval, that is used. Otherwise the window is `range`,
 * ending now. Shortly after recording began (`sinceMs`), the one-hour range is shortened so that the charts are not
 * nearly empty.
 */
export function windowOf(
  { from, to }: MetricsSearch,
  range: MetricRange,
  nowMs: number,
  sinceMs: number | null = 0,
): TimeWindow {
  if (from !== undefined && to !== undefined) return { fromMs: Number(from), toMs: Number(to) };
  const ageMs = nowMs - (sinceMs ?? nowMs);
  const young = range === '1h' ? YOUNG_SPANS_MS.find((spanMs) => ageMs <= spanMs) : undefined;
  return { fromMs: nowMs - (young ?? RANGE_MS[range]), toMs: nowMs };
}
