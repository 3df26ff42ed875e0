import { counterOf, epochOf, type Zxid } from '@vivarium/jute';
import type { FolderScan } from './scan-types.ts';

export const epochIn = (zxid: number): number => epochOf(zxid as Zxid);
export const counterIn = (zxid: number): number => counterOf(zxid as Zxid);

/** Returns the zxids of transactions that must have existed, judged by the names of the files. */
export function namedZxids({ snapshots, logs }: FolderScan): number[] {
  const named = [...snapshots.map(({ zxid }) => zxid), ...logs.map(({ zxid }) => zxid - 1)];
  return named.filter((zxid) => zxid > 0 && counterIn(zxid) > 0 && counterIn(zxid + 1) > 0);
}

/**
 * Returns the highest zxid that is missing between two transactions; null if `next` can follow `last`. The end of an
 * epoch is not marked, so a loss before a change of epoch shows only in `known`.
 */
export function missingUpTo(last: number, next: number, known: readonly number[]): number | null {
  if (next <= last + 1) return null;
  if (epochIn(next) === epochIn(last) || counterIn(next) > 1) return next - 1;
  return highestBetween(last, next, known);
}

export function highestBetween(low: number, high: number, zxids: readonly number[]): number | null {
  const highest = zxids.reduce((most, zxid) => (zxid > most && zxid < high ? zxid : most), low);
  return highest > low ? highest : null;
}
