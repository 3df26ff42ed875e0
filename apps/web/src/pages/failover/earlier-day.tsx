import { formatIsoDate } from '../../shared/i18n/format.ts';

/** Shows the date of a recorded time, unless it is today. */
export function EarlierDay({ atMs }: { readonly atMs: number }) {
  const date = formatIsoDate(atMs);
  return date === formatIsoDate(Date.now()) ? null : <p className="label">{date}</p>;
}
