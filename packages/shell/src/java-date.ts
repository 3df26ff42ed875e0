/**
 * Formats a time like Java's Date, such as `Sun Nov 22 16:51:54 UTC 2026`. `timeZone` is an IANA name; null for the
 * machine's zone.
 */
export function javaDate(ms: number, timeZone: string | null): string {
  const format = new Intl.DateTimeFormat('en-US', {
    weekday: 'short',
    month: 'short',
    day: '2-digit',
    hour: '2-digit',
    minute: '2-digit',
    second: '2-digit',
    hourCycle: 'h23',
    year: 'numeric',
    ...(timeZone === null ? {} : { timeZone }),
  });
  if (!Number.isFinite(ms) || Math.abs(ms) > 8.64e15) return `${ms}`;
  const parts = new Map(format.formatToParts(ms).map(({ type, value }) => [type, value]));
  const part = (type: Intl.DateTimeFormatPartTypes): string => parts.get(type) ?? '';
  const time = `${part('hour')}:${part('minute')}:${part('second')}`;
  return `${part('weekday')} ${part('month')} ${part('day')} ${time} ${zoneName(ms, timeZone)} ${part('year')}`;
}

/**
 * Returns the short name of the time zone. A locale has short names only for the zones of its region, so several
 * locales are tried. If no locale has a name, returns the UTC offset, as Java does.
 */
function zoneName(ms: number, timeZone: string | null): string {
  let offset = 'UTC';
  for (const locale of ['en-US', 'en-GB', 'en-AU', 'en-IN']) {
    const parts = new Intl.DateTimeFormat(locale, {
      timeZoneName: 'short',
      ...(timeZone === null ? {} : { timeZone }),
    }).formatToParts(ms);
    const name = parts.find(({ type }) => type === 'timeZoneName')?.value ?? 'UTC';
    if (!/^(GMT|UTC)[+-]/.test(name)) return name;
    offset = name;
  }
  return offset.replace(/([+-])(\d{1,2})(?::(\d\d))?$/, (_all, sign, hours, minutes) => {
    return `${sign}${String(hours).padStart(2, '0')}:${minutes ?? '00'}`;
  });
}
