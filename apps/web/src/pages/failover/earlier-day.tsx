import { formatStamp } from '../../shared/i18n/format.ts';

const dayOf = (ms: number): string => formatStamp(ms).slice(0, 'YYYY-MM-DD'.length);

/** Shows the date of a recorded time, unless it is today. */
export function EarlierDay({ atMs }: { readonly atMs: number }) {
  return dayOf(atMs) === dayOf(Date.now()) ? null : <p className="label">{dayOf(atMs)}</p>;
}
