import { keepPreviousData, queryOptions } from '@tanstack/react-query';
import type { SeriesPage } from '@vivarium/contract';
import { get } from '../http/call.ts';
import type { MetricsSearch } from '../url/metrics-search.ts';

const GROWTH_MS = 600_000;

type FetchSeries = (window: { readonly fromMs: number; readonly toMs: number }) => Promise<SeriesPage>;

export interface SeriesSearch extends MetricsSearch {
  /** Starts the time axis at the first data. Defaults to true unless a range is given. */
  readonly isFitted?: boolean;
}

/** The metrics of the selected time range. `read` turns the range into time windows and fetches them. */
export const seriesQuery = <Series>(
  { range, from, to, isFitted }: SeriesSearch,
  read: (fetchSeries: FetchSeries) => Promise<Series>,
) =>
  queryOptions({
    queryKey: ['series', range ?? '', from ?? '', to ?? '', isFitted],
    queryFn: ({ signal }) =>
      read(({ fromMs, toMs }) =>
        get('/api/series', { from: String(Math.round(fromMs)), to: String(Math.round(toMs)) }, signal),
      ),
    placeholderData: keepPreviousData,
  });

export const growthQuery = queryOptions({
  queryKey: ['series growth'],
  queryFn: ({ signal }) => get('/api/series/growth', {}, signal),
  refetchInterval: GROWTH_MS,
});
