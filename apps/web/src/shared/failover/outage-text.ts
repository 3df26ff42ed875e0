import type { FailoverSummary } from '@vivarium/contract';
import { formatTook } from '../i18n/format.ts';
import type { Translate } from '../i18n/language.ts';

/** An outage whose bounds are this close is shown as one number, ms. */
const EXACT_MS = 500;

/** Formats the length of a write outage that has ended, as a range if it is known only roughly; null if it is unknown. */
export function outageText({ gapMs, gapBoundsMs: bounds }: FailoverSummary, t: Translate): string | null {
  if (bounds === undefined || (gapMs !== null && bounds.max - bounds.min <= EXACT_MS))
    return gapMs === null ? null : formatTook(gapMs, t);
  const range = { min: formatTook(bounds.min, t), max: formatTook(bounds.max, t) };
  return t(bounds.min === 0 ? 'failover.gapAtMost' : 'failover.gapRange', range);
}
