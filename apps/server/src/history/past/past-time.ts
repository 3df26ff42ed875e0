/** A point in the past, as requested by the page: a zxid, or ms since 1970. */
export type RequestedTime = { readonly zxid: number } | { readonly timeMs: number };

/** Parses a moment: a hexadecimal zxid, ms since 1970, or a date string. See `moment` in the API contract. */
export function readMoment(text: string): RequestedTime {
  if (text.startsWith('0x')) return { zxid: Number(text) };
  return { timeMs: /^\d+$/.test(text) ? Number(text) : Date.parse(text) };
}
