import { txnsBetween } from '../../../../source/ensemble/txns/txns-between.ts';
import type { Fold, ListItem, TimedEntry } from './list-parts.ts';

/** A sample of the newest zxid, with the time at which it was seen. */
export interface ZxidMark {
  readonly atMs: number;
  readonly zxid: number;
}

/**
 * Builds the activity list when individual transactions are not available. Returns the events, and between them a
 * `Fold` (a summary entry) for each interval that had writes. The number of writes is estimated from the zxid samples
 * in `zxidMarks`.
 */
export function countFolds(
  zxidMarks: readonly ZxidMark[],
  events: readonly TimedEntry[],
  fromMs: number,
  toMs: number,
): ListItem[] {
  const entries: ListItem[] = [];
  let sinceMs = fromMs;
  for (const event of [...events, null]) {
    const fold = foldOf(zxidMarks, sinceMs, event?.atMs ?? toMs);
    if (fold !== null) entries.push(fold);
    if (event !== null) entries.push(event.told);
    sinceMs = event?.atMs ?? toMs;
  }
  return entries;
}

function foldOf(zxidMarks: readonly ZxidMark[], fromMs: number, toMs: number): Fold | null {
  const before = zxidMarks.findLast(({ atMs }) => atMs <= fromMs);
  const inside = zxidMarks.filter(({ atMs }) => atMs > fromMs && atMs <= toMs);
  let [last, writes] = [before?.zxid ?? null, 0];
  const bars = new Map<number, number>();
  for (const [index, { zxid }] of inside.entries()) {
    const count = txnsBetween(last, zxid);
    bars.set(index, count);
    writes += count;
    last = zxid;
  }
  return writes === 0 ? null : { kind: 'fold', fromMs, toMs, from: -1, to: -1, writes, clients: [], bars };
}
