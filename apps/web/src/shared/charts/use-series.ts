import { useQuery } from '@tanstack/react-query';
import { type SeriesSearch, seriesQuery } from '../api/metrics.ts';
import { useMotion } from '../stores/motion.ts';
import { streamStore } from '../stores/stream-store.ts';
import { fitToData, rangeOf, rangesWithData, SAMPLE_MS, USUAL, windowOf } from './time-window.ts';

/** Minimum polling interval while the user has paused animations, ms. Otherwise it is `SAMPLE_MS`. */
const PAUSED_MS = 30_000;
/** The interval while the server has no sample yet, ms. */
const FIRST_SAMPLE_MS = 2_000;

/** The metrics of the selected time range, and that range. */
export const shownSeriesQuery = (search: SeriesSearch) =>
  seriesQuery(search, async (fetchSeries) => {
    const nowMs = Date.now() + streamStore.get().skewMs;
    const whole = await fetchSeries(windowOf(search, search.range ?? USUAL, nowMs));
    const shown = rangeOf(search, rangesWithData(whole.sinceMs, nowMs));
    const { isFitted = search.range === undefined } = search;
    if (search.from !== undefined || !isFitted) return { page: whole, shown };
    const page = fitToData(whole);
    if (page.stepMs <= SAMPLE_MS || page.count > whole.count / 2) return { page, shown };
    // The data fills only a small part of the range, so fetch that part at a finer resolution.
    return { page: fitToData(await fetchSeries({ fromMs: page.fromMs, toMs: nowMs })), shown };
  });

/** Fetches the metrics of the selected time range, and polls as often as they change. */
export function useSeries(search: SeriesSearch) {
  const { isPaused } = useMotion();
  const leastMs = isPaused ? PAUSED_MS : SAMPLE_MS;
  return useQuery({
    ...shownSeriesQuery(search),
    // An earlier answer is shown while it is read again. The page names the time of its values.
    staleTime: ({ state }) => (state.data?.page.sinceMs === null ? 0 : SAMPLE_MS / 2),
    refetchInterval: ({ state }) => {
      if (search.from !== undefined) return false;
      const page = state.data?.page;
      return page?.sinceMs === null ? FIRST_SAMPLE_MS : Math.max(leastMs, (page?.stepMs ?? 0) / 2);
    },
  });
}
