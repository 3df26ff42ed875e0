/** Time ranges that end now. */
export const METRIC_RANGES = ['1h', '6h', '24h', '7d', '90d'] as const;
export type MetricRange = (typeof METRIC_RANGES)[number];

/** State of the Metrics page. Times are ms since 1970. */
export interface MetricsSearch {
  range?: MetricRange;
  /** Start and end of the zoomed interval, which overrides `range`. */
  from?: string;
  to?: string;
  /**
   * Time of the chart cursor; defaults to the newest time. It is not named `at`, because that parameter switches the
   * whole page to the past.
   */
  cursor?: string;
  /** If set, charts draw one line for the whole ensemble instead of one for each member. */
  by?: 'ensemble';
}

export function validateMetricsSearch(search: Record<string, unknown>): MetricsSearch {
  const { from, to, cursor } = search;
  const range = METRIC_RANGES.find((each) => each === search.range);
  return {
    ...(range === undefined ? {} : { range }),
    ...(isTime(from) && isTime(to) && Number(from) < Number(to) ? { from, to } : {}),
    ...(isTime(cursor) ? { cursor } : {}),
    ...(search.by === 'ensemble' ? { by: 'ensemble' } : {}),
  };
}

function isTime(value: unknown): value is string {
  return typeof value === 'string' && /^\d{1,15}$/.test(value);
}
