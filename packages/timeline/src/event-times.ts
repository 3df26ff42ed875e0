import type { EnsembleView } from './ensemble-view.ts';
import type { TimelineEvent } from './event.ts';

/** The times of an event by the wall clock. */
interface EventTimes {
  /** When the request was sent. */
  readonly askedMs: number;
  /** When the reported change probably happened, and when at the earliest. */
  readonly sinceMs: number;
  readonly earliestMs: number;
}

export function timesOf(event: TimelineEvent, { suspension }: EnsembleView): EventTimes {
  const { atMs, wallMs, askedAtMs = atMs, sinceAtMs = atMs, resolutionMs = 0 } = event;
  const onWall = (thenAtMs: number): number => {
    const sleptMs = suspension?.hasSlept === true && thenAtMs < suspension.untilAtMs ? suspension.forMs : 0;
    return wallMs - (atMs - thenAtMs) - sleptMs;
  };
  return {
    askedMs: onWall(askedAtMs),
    sinceMs: onWall(sinceAtMs),
    earliestMs: onWall(sinceAtMs - resolutionMs),
  };
}

export function clamp(value: number, least: number, most: number): number {
  return Math.min(Math.max(value, least), most);
}
