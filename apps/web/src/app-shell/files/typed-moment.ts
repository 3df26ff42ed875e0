const TIME = /^(?:(\d{4}-\d\d-\d\d)[ T])?(\d\d?:\d\d)(:\d\d)?([.,]\d{1,3})? ?(Z|UTC|[+-]\d\d:\d\d)?$/i;

/**
 * Reads a zxid, or a time as logs print it, and returns it as the URL parameter `at`; null for other text. A time
 * without a date is on the day of `lastMs`, and one without a zone is local.
 */
export function typedMoment(typed: string, lastMs: number): string | null {
  const text = typed.trim();
  if (/^0x[0-9a-f]{1,13}$/i.test(text)) return text.toLowerCase();
  const [, day, minute, second = ':00', fraction = '.0', zone = ''] = TIME.exec(text) ?? [];
  if (minute === undefined) return null;
  const shiftMs = zone === '' ? new Date(lastMs).getTimezoneOffset() * 60_000 : 0;
  const date = day ?? new Date(lastMs - shiftMs).toISOString().slice(0, 10);
  const clock = `${minute.padStart(5, '0')}${second}.${fraction.slice(1).padEnd(3, '0')}`;
  const ms = Date.parse(`${date}T${clock}${zone.replace(/utc|z/i, 'Z')}`);
  return ms >= 0 ? String(ms) : null;
}
