import { useQuery } from '@tanstack/react-query';
import { seriesQuery } from '../../shared/api/metrics.ts';
import { useMotion } from '../../shared/stores/motion.ts';
import { streamStore } from '../../shared/stores/stream-store.ts';
import type { MetricsSearch } from '../../shared/url/metrics-search.ts';
import { rangeOf, rangesWithData, windowOf } from './time-window.ts';

/**
 * Minimum polling intervals, ms. Normally `SAMPLE_MS` applies, which is how often the server samples metrics.
 * `PAUSED_MS` applies while the user has paused animations.
 */
const SAMPLE_MS = 10_000;
const PAUSED_MS = 30_000;

/** When recording began, according to the last answer. */
let sinceMs: number | null = 0;

/** The metrics of the selected time range, and the ranges that have data. */
export const shownSeriesQuery = (search: MetricsSearch) =>
  seriesQuery(search, async (fetchSeries) => {
    const nowMs = Date.now() + streamStore.get().skewMs;
    const shown = rangeOf(search, rangesWithData(sinceMs, nowMs));
    const requested = windowOf(search, shown, nowMs, sinceMs);
    const page = await fetchSeries(requested);
    const offered = rangesWithData(page.sinceMs, nowMs);
    sinceMs = page.sinceMs;
    // The right time window depends on when recording began, and only the response says when that was. Compute the
    // window again, and fetch again if it has changed.
    const better = rangeOf(search, offered);
    const wanted = windowOf(search, better, nowMs, page.sinceMs);
    if (wanted.fromMs === requested.fromMs) return { page, shown, offered };
    return { page: await fetchSeries(wanted), shown: better, offered };
  });

/** Fetches the metrics of the selected time range, and polls as often as they change. */
export function useSeries(search: MetricsSearch) {
  const { isPaused } = useMotion();
  const leastMs = isPaused ? PAUSED_MS : SAMPLE_MS;
  return useQuery({
    ...shownSeriesQuery(search),
    // An earlier answer is shown while it is read again. Each chart names the time of its values.
    staleTime: ({ state }) => (state.data?.page.sinceMs === null ? 0 : SAMPLE_MS / 2),
    refetchInterval: ({ state }) =>
      search.from === undefined && Math.max(leastMs, (state.data?.page.stepMs ?? 0) / 2),
  });
}
