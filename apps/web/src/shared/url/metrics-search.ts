import { epochMs, oneOf, rangeEnd, searchValidator } from './search-validator.ts';

/** Time ranges that end now. */
export const METRIC_RANGES = ['15m', '1h', '6h', '24h', '7d', '90d'] as const;
export type MetricRange = (typeof METRIC_RANGES)[number];

/** State of the Metrics page. Times are ms since 1970. */
export const validateMetricsSearch = searchValidator({
  range: oneOf(...METRIC_RANGES),
  /** Start and end of the zoomed interval, which overrides `range`. */
  from: rangeEnd(1),
  to: rangeEnd(1),
  /**
   * Time of the chart cursor; defaults to the newest time. It is not named `at`, because that parameter switches the
   * whole page to the past.
   */
  cursor: epochMs,
  /** If set, charts draw one line for the whole ensemble instead of one for each member. */
  by: oneOf('ensemble'),
});
export type MetricsSearch = ReturnType<typeof validateMetricsSearch>;
