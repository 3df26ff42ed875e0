import type { FailoverSummary } from '@vivarium/contract';
import { type Bounds, SECOND_MS, startBoundsOf } from '@vivarium/timeline';
import { formatIsoDate, formatTime, formatTimestamp } from '../i18n/format.ts';
import type { Translate } from '../i18n/language.ts';

type Format = (atMs: number) => string;

/** Says when a failover began: at one time, or between two if that was not seen. */
export function startText(summary: FailoverSummary, t: Translate, format: Format = formatTime): string {
  const bounds = startBoundsOf(summary);
  return bounds === null ? format(summary.startedAtMs) : t('failover.between', boundTimes(bounds, format));
}

/** Formats two times, rounded outwards. Both have their dates if these differ. */
export function boundTimes({ min, max }: Bounds, format: Format = formatTime): { from: string; to: string } {
  const untilMs = SECOND_MS * Math.ceil(max / SECOND_MS);
  return formatIsoDate(min) === formatIsoDate(untilMs)
    ? { from: format(min), to: formatTime(untilMs) }
    : { from: formatTimestamp(min), to: formatTimestamp(untilMs) };
}
