import type { NoticeFacts } from '@vivarium/contract';
import { type Bounds, estimateOutage, MINUTE_MS, type OutageEstimate } from '@vivarium/timeline';
import { formatElapsed } from './elapsed.ts';
import type { Translate } from './messages.ts';

/** Formats the length of a write outage that has ended; null if it is unknown. */
export function outageText(outage: Parameters<typeof estimateOutage>[0], t: Translate): string | null {
  const estimate = estimateOutage(outage);
  return estimate && estimateText(estimate, t);
}

/** Like `outageText`, for the event of an election. Events of earlier releases have no estimate. */
export function electedOutageText(
  { gapEstimate, gapMs, gapBoundsMs, isUnobserved }: Extract<NoticeFacts, { what: 'elected' }>,
  t: Translate,
): string | null {
  if (isUnobserved) return null;
  return gapEstimate === undefined ? outageText({ gapMs, gapBoundsMs }, t) : estimateText(gapEstimate, t);
}

export function estimateText({ kind, ms }: OutageEstimate, t: Translate): string {
  if (kind === 'exact') return formatElapsed(ms, t);
  if (kind === 'about' && ms < 1_000 && ms % 100 !== 0 && Number.isInteger(ms))
    return t('failover.gap.about', { took: formatElapsed(ms, t) });
  const round = { about: Math.round, atLeast: Math.floor, atMost: Math.ceil }[kind];
  return t(`failover.gap.${kind}`, { took: roundedText(ms, round, t) });
}

/** Formats the bounds of an outage, rounded outwards. */
export function boundsText({ min, max }: Bounds, t: Translate): string {
  const text = (ms: number, round: (n: number) => number): string =>
    max < 1_000 ? formatElapsed(ms, t) : roundedText(ms, round, t);
  return t('failover.gapRange', { min: text(min, Math.floor), max: text(max, Math.ceil) });
}

/** Formats how long an outage has lasted so far. */
export function lastedText(ms: number, t: Translate): string {
  return ms < MINUTE_MS ? t('took.s', { s: Math.floor(ms / 1_000) }) : formatElapsed(ms, t);
}

/** Rounds to tenths of a second, from ten seconds on to whole ones, and from ten minutes on to minutes. */
function roundedText(ms: number, round: (n: number) => number, t: Translate): string {
  const unitMs = ms < 10 * MINUTE_MS ? 1_000 : MINUTE_MS;
  if (ms >= MINUTE_MS) return formatElapsed(round(ms / unitMs) * unitMs, t);
  return t('took.s', { s: ms < 10_000 ? round(ms / 100) / 10 : round(ms / 1_000) });
}
