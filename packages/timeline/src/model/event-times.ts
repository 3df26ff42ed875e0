import type { EnsembleView } from './ensemble-view.ts';
import type { TimelineEvent } from './event.ts';

/** The times of an event by the wall clock. */
interface EventTimes {
  /** When the request or the test write was sent. */
  readonly askedMs: number;
  /** When the reported change probably happened, and when at the earliest. */
  readonly sinceMs: number;
  readonly earliestMs: number;
}

/** An event with its times, which all steps of the fold read. */
export type TimedEvent = TimelineEvent & { readonly times: EventTimes };

export function dated(event: TimelineEvent, { suspension }: EnsembleView): TimedEvent {
  const { atMs, wallMs, askedAtMs = atMs, sinceAtMs = atMs, resolutionMs = 0 } = event;
  const onWall = (thenAtMs: number): number => {
    const sleptMs = suspension?.hasSlept === true && thenAtMs < suspension.untilAtMs ? suspension.forMs : 0;
    return wallMs - (atMs - thenAtMs) - sleptMs;
  };
  const times = {
    askedMs: onWall(event.type === 'writeAcknowledged' ? event.sentAtMs : askedAtMs),
    sinceMs: onWall(sinceAtMs),
    earliestMs: onWall(sinceAtMs - resolutionMs),
  };
  return { ...event, times };
}

export function clamp(value: number, least: number, most: number): number {
  return Math.min(Math.max(value, least), most);
}
