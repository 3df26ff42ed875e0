import type { FailoverSummary } from '@vivarium/contract';
import { isVague } from '@vivarium/timeline';
import { formatTook } from '../i18n/format.ts';
import type { Translate } from '../i18n/language.ts';

/** An outage whose bounds are further apart is called an estimate, ms. */
const EXACT_MS = 500;

interface Outage {
  readonly gapMs: number | null;
  readonly gapBoundsMs?: FailoverSummary['gapBoundsMs'];
}

/** Formats the length of a write outage that has ended, only as exactly as it is known; null if it is unknown. */
export function outageText({ gapMs, gapBoundsMs: bounds }: Outage, t: Translate): string | null {
  if (gapMs === null)
    return bounds === undefined ? null : t('failover.gapAtMost', { max: formatTook(bounds.max, t) });
  if (bounds !== undefined && isVague(bounds)) return rangeText(bounds, t);
  const took = formatTook(gapMs, t);
  return bounds !== undefined && bounds.max - bounds.min > EXACT_MS ? t('failover.gapAbout', { took }) : took;
}

/** Formats the bounds of an outage. From a second on, they are rounded outwards to tenths. */
export function rangeText({ min, max }: NonNullable<Outage['gapBoundsMs']>, t: Translate): string {
  const bound = (ms: number, round: (tenths: number) => number): string =>
    ms < 1_000 || ms >= 60_000 ? formatTook(ms, t) : t('took.s', { s: (round(ms / 100) / 10).toFixed(1) });
  return t('failover.gapFromTo', { min: bound(min, Math.floor), max: bound(max, Math.ceil) });
}
