import { MINUTE_MS } from '@vivarium/timeline';
import { scaleTime } from 'd3-scale';
import { formatMonthDay, formatTime } from '../i18n/format.ts';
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
    .map((atMs) => ({ atMs, text: isLong ? formatMonthDay(atMs) : formatTime(atMs, 'minutes') }));
}

/** Formats a time with a precision that suits the length of the window. */
export function momentText(ms: number, { fromMs, toMs }: TimeWindow): string {
  const minutes = (toMs - fromMs) / MINUTE_MS;
  if (minutes > 1.5 * DAY_MIN) return `${formatMonthDay(ms)} ${formatTime(ms, 'minutes')}`;
  return formatTime(ms, minutes > 120 ? 'minutes' : 'seconds');
}
