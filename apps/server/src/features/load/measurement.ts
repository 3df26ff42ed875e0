import type { LoadView } from '@vivarium/contract';
import type { Period } from './rate-history.ts';

/** Number of rows in a ranking. */
export const ROWS_MAX = 50;
/** Answers that are closer together are not compared, because pings would make the rates jump, ms. */
export const APART_MIN_MS = 8_000;
/** An older answer says nothing about the present, ms. At rest, members are asked about once a minute. */
export const STALE_MS = 180_000;

type ClientRow = NonNullable<LoadView['clients']>['rows'][number];

/** Describes a session as far as the user may know it. */
export type NameClient = (session: bigint) => Pick<ClientRow, 'alias' | 'id' | 'own'>;

/** The rows of the latest measurement, busiest first. */
export interface Measurement<Row> extends Period {
  readonly rows: readonly Row[];
}

export function isCurrent<T extends Period>(latest: T | null, { toMs }: Period): latest is T {
  return latest !== null && toMs - latest.toMs < STALE_MS;
}

export function headOf({ fromMs, toMs, rows }: Measurement<unknown>) {
  return { readAtMs: toMs, overMs: toMs - fromMs, count: rows.length };
}
