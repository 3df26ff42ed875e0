import type { TimeWindow } from './time-window.ts';

const MINUTE_MS = 60_000;
const STEPS_MIN = [1, 2, 5, 10, 15, 30, 60, 120, 180, 360, 720, 1_440, 2_880, 10_080, 20_160];
const DAY_MIN = 1_440;

export interface Tick {
  readonly atMs: number;
  readonly text: string;
}

/** Returns up to `most` axis ticks at round local times. Windows longer than two days get dates as labels. */
export function timeTicks({ fromMs, toMs }: TimeWindow, most: number): readonly Tick[] {
  const minutes = (toMs - fromMs) / MINUTE_MS;
  const step = (STEPS_MIN.find((each) => minutes / each <= most) ?? 20_160) * MINUTE_MS;
  const isLong = minutes > 2 * DAY_MIN;
  const ticks: Tick[] = [];
  // Align the ticks to local time. Use the UTC offset at `fromMs`; today's may differ due to daylight saving time.
  const shiftMs = new Date(fromMs).getTimezoneOffset() * MINUTE_MS;
  for (let atMs = Math.ceil((fromMs - shiftMs) / step) * step + shiftMs; atMs < toMs; atMs += step)
    ticks.push({ atMs, text: isLong ? dayText(atMs) : clockText(atMs) });
  return ticks;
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
