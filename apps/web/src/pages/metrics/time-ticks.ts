import { MINUTE_MS } from '@vivarium/timeline';
import { scaleTime } from 'd3-scale';
import type { TimeWindow } from './time-window.ts';

const DAY_MIN = 1_440;

export interface Tick {
  readonly atMs: number;
  readonly text: string;
}

/** Returns about `count` axis ticks at round local times. Windows longer than two days get dates as labels. */
export function timeTicks({ fromMs, toMs }: TimeWindow, count: number): readonly Tick[] {
  const minutes = (toMs - fromMs) / MINUTE_MS;
  const isLong = minutes > 2 * DAY_MIN;
  // Ask for at most one tick per day or minute, so that no two have the same label.
  return scaleTime([fromMs, toMs], [0, 1])
    .ticks(Math.min(count, isLong ? minutes / DAY_MIN : minutes))
    .map(Number)
    .filter((atMs) => atMs < toMs)
    .map((atMs) => ({ atMs, text: isLong ? dayText(atMs) : clockText(atMs) }));
}

/** Hours and minutes: `02:13`. */
export function clockText(ms: number): string {
  const at = new Date(ms);
  return `${two(at.getHours())}:${two(at.getMinutes())}`;
}

/** Month and day: `12-23`. */
export function dayText(ms: number): string {
  const at = new Date(ms);
  return `${two(at.getMonth() + 1)}-${two(at.getDate())}`;
}

/** Formats a time with a precision that suits the length of the window. */
export function momentText(ms: number, { fromMs, toMs }: TimeWindow): string {
  const minutes = (toMs - fromMs) / MINUTE_MS;
  if (minutes > 1.5 * DAY_MIN) return `${dayText(ms)} ${clockText(ms)}`;
  return minutes > 120 ? clockText(ms) : `${clockText(ms)}:${two(new Date(ms).getSeconds())}`;
}

function two(n: number): string {
  return String(n).padStart(2, '0');
}
