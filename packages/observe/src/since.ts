import type { EventStamp } from '@vivarium/timeline';

/**
 * When a change happened that was observed from outside: at `sinceAtMs` on the monotonic clock, ±
 * `resolutionMs`.
 */
export type Since = Required<Pick<EventStamp, 'sinceAtMs' | 'resolutionMs'>>;

/** Returns the midpoint of an interval, with half its length as the uncertainty. */
export function between(earliestAtMs: number, latestAtMs: number): Since {
  const resolutionMs = (latestAtMs - earliestAtMs) / 2;
  return { sinceAtMs: latestAtMs - resolutionMs, resolutionMs };
}
