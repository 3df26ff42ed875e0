import type { EventStamp } from '@vivarium/timeline';

/**
 * Estimated time of a change that was observed from outside a member: `sinceAtMs` on the monotonic clock, with an
 * uncertainty of ± `resolutionMs`.
 */
export type EstimatedStart = Required<Pick<EventStamp, 'sinceAtMs' | 'resolutionMs'>>;

/** Returns the midpoint of an interval, with half its length as the uncertainty. */
export function between(earliestAtMs: number, latestAtMs: number): EstimatedStart {
  const resolutionMs = (latestAtMs - earliestAtMs) / 2;
  return { sinceAtMs: latestAtMs - resolutionMs, resolutionMs };
}
