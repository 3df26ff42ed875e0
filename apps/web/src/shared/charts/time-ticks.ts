import { MINUTE_MS } from '@vivarium/timeline';
import { scaleTime } from 'd3-scale';
import { formatMonthDay, formatTime } from '../i18n/format.ts';
import type { TimeWindow } from './time-window.ts';

const DAY_MIN = 1_440;
/** The distance that ticks aim for, and the most that a character of their labels takes, px. */
const TICK_PX = 64;
const CHAR_PX = 7;
/** A label may extend this far beyond the end of its axis, px. */
const OVERHANG_PX = 10;

export interface Tick {
  readonly atMs: number;
  readonly text: string;
}

/** Returns about `count` axis ticks at round local times. Windows longer than two days get dates as labels. */
export function timeTicks({ fromMs, toMs }: TimeWindow, count: number): readonly Tick[] {
  const minutes = (toMs - fromMs) / MINUTE_MS;
  const isLong = minutes > 2 * DAY_MIN;
  const isShort = minutes < 2;
  // Ask for at most one tick per day, minute or second, so that no two have the same label.
  return scaleTime([fromMs, toMs], [0, 1])
    .ticks(Math.min(count, isLong ? minutes / DAY_MIN : minutes * (isShort ? 60 : 1)))
    .map(Number)
    .filter((atMs) => atMs < toMs)
    .map((atMs) => ({
      atMs,
      text: isLong ? formatMonthDay(atMs) : formatTime(atMs, isShort ? 'seconds' : 'minutes'),
    }));
}

/** Returns the ticks of an axis, leaving out those whose labels would touch each other or stick out. */
export function fittingTicks(window: TimeWindow, widthPx: number): readonly Tick[] {
  let freePx = Number.NEGATIVE_INFINITY;
  return timeTicks(window, widthPx / TICK_PX).filter(({ atMs, text }) => {
    const x = (widthPx * (atMs - window.fromMs)) / (window.toMs - window.fromMs);
    const half = (text.length * CHAR_PX) / 2;
    if (x - half < freePx || x + half > widthPx + OVERHANG_PX) return false;
    freePx = x + half + CHAR_PX;
    return true;
  });
}

/** Formats a time with a precision that suits the length of the window. */
export function momentText(ms: number, { fromMs, toMs }: TimeWindow): string {
  const minutes = (toMs - fromMs) / MINUTE_MS;
  if (minutes > 1.5 * DAY_MIN) return `${formatMonthDay(ms)} ${formatTime(ms, 'minutes')}`;
  return formatTime(ms, minutes > 120 ? 'minutes' : 'seconds');
}
