import { bytes } from '@vivarium/base';
import type { Translate } from './language.ts';

// English and Chinese write counts and times alike. All times are in the browser's time zone.
let counts: Intl.NumberFormat | undefined;

export const twoDigits = (n: number): string => String(n).padStart(2, '0');

export function formatCount(n: number): string {
  // Most counts are small, and creating the first formatter takes as long as a frame.
  if (Number.isInteger(n) && Math.abs(n) < 1_000) return String(n);
  counts ??= new Intl.NumberFormat('en');
  return counts.format(n);
}

type Precision = 'minutes' | 'seconds';

/** Time of day: `14:02:11`. */
export function formatTime(ms: number, precision: Precision = 'seconds'): string {
  const at = new Date(ms);
  const time = `${twoDigits(at.getHours())}:${twoDigits(at.getMinutes())}`;
  return precision === 'minutes' ? time : `${time}:${twoDigits(at.getSeconds())}`;
}

/** Month and day: `11-22`. */
export function formatMonthDay(ms: number): string {
  const at = new Date(ms);
  return `${twoDigits(at.getMonth() + 1)}-${twoDigits(at.getDate())}`;
}

/** Date: `2026-11-22`. */
export function formatIsoDate(ms: number): string {
  return `${new Date(ms).getFullYear()}-${formatMonthDay(ms)}`;
}

/** Date and time: `2026-11-22 14:02:11`. */
export function formatTimestamp(ms: number, precision: Precision = 'seconds'): string {
  return `${formatIsoDate(ms)} ${formatTime(ms, precision)}`;
}

/** Value of a `datetime-local` input. */
export function formatInputTime(ms: number): string {
  return `${formatIsoDate(ms)}T${formatTime(ms)}`;
}

/** Time to the minute, with its date unless that is the date of `nowMs`. */
export function formatShortStamp(ms: number, nowMs: number = Date.now()): string {
  return formatIsoDate(ms) === formatIsoDate(nowMs)
    ? formatTime(ms, 'minutes')
    : formatTimestamp(ms, 'minutes');
}

/** Age in the largest unit that fits: "4 min ago". */
export function formatAge(ageMs: number, t: Translate): string {
  const s = Math.floor(Math.max(0, ageMs) / 1_000);
  if (s < 1) return t('age.now');
  if (s < 60) return t('age.seconds', { n: s });
  if (s < 3_600) return t('age.minutes', { n: Math.floor(s / 60) });
  if (s < 86_400) return t('age.hours', { n: Math.floor(s / 3_600) });
  return t('age.days', { n: Math.floor(s / 86_400) });
}

/** Size in powers of 1024; exact below 1 KiB. */
export function formatBytes(n: number, t: Translate): string {
  return n < 1_024 ? t('unit.bytes', { n }) : bytes(n);
}

export function formatSpan(ms: number): string {
  return ms % 1_000 === 0 ? `${ms / 1_000} s` : `${ms} ms`;
}
