import type { TxnBucket } from '@vivarium/contract';
import { BAR_PX } from './timeline-shape.ts';

/** Summary of one bar of the transaction timeline, or of several adjacent bars. */
export interface Pick {
  readonly fromMs: number;
  readonly toMs: number;
  /** Number of transactions; null if no member answered between `fromMs` and `toMs`. */
  readonly txns: number | null;
  /** First and last transaction; null if there was none. */
  readonly zxids: readonly [first: string, last: string] | null;
}

/** Returns the index of the bar under the pointer. The last bar touches the right edge. */
export function barAt(fromRightPx: number, bars: number): number {
  const bar = bars - 1 - Math.floor(Math.max(0, fromRightPx) / BAR_PX);
  return Math.min(bars - 1, Math.max(0, bar));
}

/** Returns the index of the bar whose end time is closest to `atMs`; -1 if there are no bars. */
export function barOf(buckets: readonly TxnBucket[], atMs: number): number {
  let nearest = -1;
  for (const [bar, bucket] of buckets.entries()) {
    const best = buckets[nearest];
    if (best === undefined || Math.abs(bucket.atMs - atMs) <= Math.abs(best.atMs - atMs)) nearest = bar;
  }
  return nearest;
}

/** Indexes of the first and last timeline bar that a time range or a point in time covers. */
export interface Bars {
  readonly first: number;
  readonly last: number;
}

/** Returns the bars that overlap a time range; null if the range is outside the timeline. */
export function barsWithin(buckets: readonly TxnBucket[], fromMs: number, toMs: number): Bars | null {
  const first = buckets.findIndex(({ atMs }) => atMs >= fromMs);
  const last = buckets.findLastIndex(({ atMs, spanMs }) => atMs - spanMs <= toMs);
  return first < 0 || last < first ? null : { first, last };
}

/**
 * Returns the bar that contains `at`, or null if `at` is outside the timeline. `at` is a URL parameter: a zxid, ms
 * since 1970 or an ISO time.
 */
export function barOfMoment(buckets: readonly TxnBucket[], at: string): Bars | null {
  if (!at.startsWith('0x')) {
    const ms = /^\d+$/.test(at) ? Number(at) : Date.parse(at);
    // A backup has no place on the timeline.
    return Number.isNaN(ms) ? null : barsWithin(buckets, ms, ms);
  }
  const [wanted, oldest] = [Number(at), Number(buckets.find(({ zxid }) => zxid !== null)?.zxid ?? at)];
  const bar = buckets.findIndex(({ zxid }) => zxid !== null && Number(zxid) >= wanted);
  return bar < 0 || wanted < oldest ? null : { first: bar, last: bar };
}

/** Summarises the bars from `first` to `last`. */
export function pickOf(buckets: readonly TxnBucket[], first: number, last: number): Pick | null {
  const bars = buckets.slice(first, last + 1);
  const [oldest] = bars;
  const newest = bars.at(-1);
  if (oldest === undefined || newest === undefined) return null;
  let txns: number | null = null;
  let firstZxid: string | null = null;
  let lastZxid: string | null = null;
  for (const [index, bar] of bars.entries()) {
    if (bar.txns === null || bar.zxid === null) continue;
    txns = (txns ?? 0) + bar.txns;
    if (bar.txns === 0) continue;
    lastZxid = bar.zxid;
    firstZxid ??= firstOf(bar, buckets[first + index - 1]?.zxid ?? null);
  }
  const zxids = firstZxid === null || lastZxid === null ? null : ([firstZxid, lastZxid] as const);
  return { fromMs: oldest.atMs - oldest.spanMs, toMs: newest.atMs, txns, zxids };
}

/**
 * Returns the first zxid of a bar. `before` is the last zxid before the bar, so this is normally `before` + 1. If
 * `before` is null or from another epoch, counts back from the bar's last zxid by its number of transactions.
 */
function firstOf({ zxid, txns }: TxnBucket, before: string | null): string {
  const last = BigInt(zxid ?? '0x0');
  const previous = before === null ? null : BigInt(before);
  const isSameEpoch = previous !== null && previous >> 32n === last >> 32n;
  const first = isSameEpoch ? previous + 1n : last - BigInt(Math.max(1, txns ?? 1)) + 1n;
  return `0x${(first > last ? last : first).toString(16)}`;
}
