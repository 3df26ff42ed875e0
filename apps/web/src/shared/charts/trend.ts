import type { SeriesPage } from '@vivarium/contract';
import { useClockValue } from '../stores/clock.ts';
import type { ChartName } from './chart-kinds.ts';
import { chartOf, type Values } from './charts.ts';
import { windowOfPage } from './time-window.ts';
import { useSeries } from './use-series.ts';

/** A sample counts as current for this long, ms. This allows for the sampling and polling intervals. */
const CURRENT_MS = 45_000;

/** A metric of the last hour, for a sparkline and the figure next to it. */
export interface Trend {
  readonly values: Values;
  /** Null if the metric was not measured recently. */
  readonly current: number | null;
}

const LAST_HOUR = { range: '1h', isFitted: true } as const;

/** Returns the error of the last request for the metrics of the last hour, if it failed. */
export function useLastHourError(): Error | null {
  return useSeries(LAST_HOUR).error;
}

/** Returns the metrics of the last hour; undefined while they are loading, and if they are out of date. */
export function useLastHour(): SeriesPage | undefined {
  const page = useSeries(LAST_HOUR).data?.page;
  const isCurrent = useClockValue(
    (nowMs) => page !== undefined && nowMs - windowOfPage(page).toMs < CURRENT_MS,
  );
  return isCurrent ? page : undefined;
}

/** Returns the part of a page that is about one member. */
export function pageOfMember(page: SeriesPage, id: number): SeriesPage {
  return { ...page, members: page.members.filter((member) => member.id === id) };
}

/** Returns a metric of all members of `page` together: the sum of rates and counts, the average of times. */
export function trendOf(page: SeriesPage | undefined, name: ChartName): Trend {
  if (page === undefined) return { values: [], current: null };
  const values = chartOf(page, name).lines[0]?.values ?? [];
  const { members, stepMs, polledEveryMs = 0 } = page;
  // A point waits for the next `mntr`, and for the `srvr` that delivers it. Values from before an outage are not current.
  const first = values.length - Math.ceil((CURRENT_MS + 2 * polledEveryMs) / stepMs);
  const outage = members[0]?.silent.findLast((step) => members.every(({ silent }) => silent.includes(step)));
  const recent = values.slice(Math.max(0, first, outage ?? 0));
  return { values, current: recent.findLast((value) => value !== null) ?? null };
}

/** Returns the metric that shows the current latency. `srvr` has only an average since the server started. */
export function latencyMetricOf(page: SeriesPage | undefined): 'latencyMs' | 'answerMs' {
  const members = page?.members ?? [];
  // A member that is not serving says nothing. Its earlier sync times came from the same sums in `mntr`.
  const isMeasured = members.some(
    (member) => member.hasCurrentLatency ?? member.averages.fsyncMs !== undefined,
  );
  return isMeasured && members.every((member) => member.hasCurrentLatency !== false)
    ? 'latencyMs'
    : 'answerMs';
}
