import { parseDuration } from '@vivarium/config';
import type { RestoreOptions } from '@vivarium/server';
import { DAY_MS, HOUR_MS } from '@vivarium/timeline';
import { UsageError } from './usage-error.ts';

const DATE = /(?<year>\d{4})[-/](?<month>\d\d?)[-/](?<day>\d\d?)|(?<word>today|yesterday)/.source;
/** ZooKeeper's logs have a comma before the milliseconds. */
const CLOCK = /(?<hour>\d\d?):(?<minute>\d\d)(?::(?<second>\d\d)(?:[.,](?<fraction>\d{1,9}))?)?/.source;
const ZONE = /(?<utc>z|utc|gmt)? ?(?:(?<sign>[+-])(?<hours>\d\d?):?(?<minutes>\d\d)?)?/.source;
const TIME = new RegExp(`^(?:${DATE})?[t ]?(?:${CLOCK})? ?${ZONE}$`);
const FORMS =
  'must be a zxid such as 0x500001a2f, or a time such as 14:32:05, "2026-12-26 14:32:05 +01:00" or "10m ago"';

/** Parses `--before`. @throws UsageError */
export function parseZxid(flag: string, text: string): number {
  const zxid = /^0x[0-9a-f]{1,16}$/i.test(text.trim()) ? Number(text) : Number.NaN;
  if (!Number.isSafeInteger(zxid))
    throw new UsageError(`--${flag} ${text}: must be a zxid such as 0x500001a2f`);
  return zxid;
}

/** Parses `--at`. A time without a fraction ends just before its second. @throws UsageError */
export function parseMoment(given: string, nowMs: number): NonNullable<RestoreOptions['wanted']> {
  const text = given.trim().toLowerCase().replace(/\s+/g, ' ');
  if (text.startsWith('0x')) return { zxid: parseZxid('at', given) };
  const timeMs = timeOf(text, nowMs);
  if (typeof timeMs === 'string') throw new UsageError(`--at ${given}: ${timeMs}`);
  // A wrong zone would otherwise restore the newest tree, with the change that was to be left out.
  if (timeMs > nowMs) {
    const hint = /^\d\d?:/.test(text)
      ? `, or use "yesterday ${given.trim()}"`
      : '; a zxid must start with 0x';
    throw new UsageError(`--at ${given}: that time is in the future. Check the time zone${hint}`);
  }
  return { timeMs };
}

/** Returns the last millisecond that is included, or what is wrong. */
function timeOf(text: string, nowMs: number): number | string {
  if (/^\d{13}$/.test(text)) return Number(text);
  if (/^@?\d{10}$/.test(text)) return Number(text.replace('@', '')) * 1_000 - 1;
  if (text.includes('ago')) {
    const spans = text.replace('ago', '').split(/(?<=[a-z]) ?(?=\d)/);
    const agoMs = spans.reduce((sum, span) => sum + (parseDuration(span) ?? Number.NaN), 0);
    return Number.isNaN(new Date(nowMs - agoMs).getTime()) ? FORMS : nowMs - agoMs;
  }
  const parts = TIME.exec(text)?.groups;
  if (parts === undefined || (parts.year ?? parts.hour) === undefined) return FORMS;
  const {
    year,
    month,
    day,
    word,
    hour = '0',
    minute = '0',
    second = '0',
    fraction,
    utc,
    sign,
    hours,
    minutes,
  } = parts;
  const east = (sign === '-' ? -1 : 1) * (Number(hours ?? 0) * HOUR_MS + Number(minutes ?? 0) * 60_000);
  // `Temporal` would take a zone without an IANA name, such as TZ=CST-8, for UTC.
  const offsetAt = (ms: number): number =>
    (utc ?? sign) === undefined ? -new Date(ms).getTimezoneOffset() * 60_000 : east;
  if (Number(hour) > 23 || Number(minute) > 59 || Number(second) > 59 || Math.abs(east) > 14 * HOUR_MS)
    return FORMS;
  const clockMs = (Number(hour) * 3_600 + Number(minute) * 60 + Number(second)) * 1_000;
  const todayMs = Math.floor((nowMs + offsetAt(nowMs)) / DAY_MS) * DAY_MS;
  const dateMs =
    year === undefined
      ? todayMs - (word === 'yesterday' ? DAY_MS : 0)
      : Date.UTC(Number(year), Number(month) - 1, Number(day));
  const date = new Date(dateMs);
  if (year !== undefined && (date.getUTCMonth() + 1 !== Number(month) || date.getUTCDate() !== Number(day)))
    return 'invalid date; use YEAR-MONTH-DAY';
  // Around a change to or from summer time, a local time occurs twice or never.
  const wallMs = dateMs + clockMs;
  const offsets = new Set([offsetAt(wallMs - DAY_MS), offsetAt(wallMs + DAY_MS)]);
  const [ms, other] = [...offsets]
    .map((offset) => wallMs - offset)
    .filter((each) => each + offsetAt(each) === wallMs);
  if (ms === undefined || other !== undefined)
    return 'that time falls within a clock change. Add an offset, such as +01:00';
  return ms + (fraction === undefined ? -1 : Number(fraction.padEnd(3, '0').slice(0, 3)));
}
