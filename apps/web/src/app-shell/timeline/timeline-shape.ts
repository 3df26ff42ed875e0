import type { TxnBucket } from '@vivarium/contract';
import { epochOfHex } from '../../shared/zxid.ts';

/** Width of a bar including its gap, px. */
export const BAR_PX = 3;
export const TIMELINE_PX = 70;

export interface EpochSpan {
  readonly epoch: number;
  readonly fromPx: number;
  readonly toPx: number;
}

/** A period in which writes were unavailable; `toMs` is null while it lasts. */
export interface OutagePeriod {
  /** Id of the recorded failover; null until one is recorded. */
  readonly id?: number | null;
  readonly fromMs: number;
  readonly toMs: number | null;
}

export interface EpochLabel {
  readonly epoch: number;
  readonly x: number;
}

export interface TimelineShape {
  readonly widthPx: number;
  /** SVG path of all bars in odd-numbered epochs. `even` is the path for even-numbered epochs. */
  readonly odd: string;
  readonly even: string;
  readonly epochs: readonly EpochSpan[];
  /** Labels of the epochs that have room for one. The newest epoch is always labelled. */
  readonly labels: readonly EpochLabel[];
  /** Periods in which no member answered or writes were unavailable. */
  readonly gaps: readonly { readonly fromPx: number; readonly toPx: number }[];
  /** Those parts of `gaps` in which writes are known to have been unavailable. */
  readonly outages: TimelineShape['gaps'];
  /** Horizontal range of each recorded failover on the timeline. The page draws a link to the failover there. */
  readonly faultLines: readonly { readonly id: number; readonly fromPx: number; readonly toPx: number }[];
  readonly peak: number;
  readonly perSecond: number;
}

/** The vertical scale covers at least this many transactions, so that a single one does not look like a peak. */
const LEAST_PEAK = 12;

/**
 * Computes the timeline's SVG shapes, one bar per poll. Heights are logarithmic, so that a burst does not flatten the
 * other bars. The right edge is now; `seenPx` is the visible width, measured from that edge.
 */
export function timelineShape(
  buckets: readonly TxnBucket[],
  faults: readonly OutagePeriod[] = [],
  seenPx = Number.POSITIVE_INFINITY,
): TimelineShape {
  const peak = buckets.reduce((most, bucket) => Math.max(most, bucket.txns ?? 0), 0);
  let odd = '';
  let even = '';
  const epochs: EpochSpan[] = [];
  const gaps: PixelGap[] = [];
  for (const [index, bucket] of buckets.entries()) {
    const x = index * BAR_PX;
    if (bucket.txns === null || bucket.zxid === null) {
      gaps.push({ fromPx: x, toPx: x + BAR_PX });
      continue;
    }
    const epoch = epochOfHex(bucket.zxid);
    const last = epochs.at(-1);
    if (last?.epoch === epoch) epochs[epochs.length - 1] = { ...last, toPx: x + BAR_PX };
    else epochs.push({ epoch, fromPx: x, toPx: x + BAR_PX });
    if (bucket.txns === 0) continue;
    const height = Math.max(
      2,
      Math.round((Math.log1p(bucket.txns) / Math.log1p(Math.max(peak, LEAST_PEAK))) * (TIMELINE_PX - 24)),
    );
    const bar = `M${x} ${TIMELINE_PX - 3}h2v-${height}h-2z`;
    if (epoch % 2 === 1) odd += bar;
    else even += bar;
  }
  const faultLines: { id: number; fromPx: number; toPx: number }[] = [];
  const outages: PixelGap[] = [];
  for (const fault of faults) {
    const laid = layFault(buckets, fault);
    if (laid === null) continue;
    outages.push(laid);
    if (fault.id != null) faultLines.push({ id: fault.id, ...laid });
  }
  const widthPx = buckets.length * BAR_PX;
  const labels = labelsOf(epochs, widthPx, widthPx - seenPx);
  return {
    widthPx,
    odd,
    even,
    epochs,
    labels,
    gaps: merged([...gaps, ...outages]),
    outages: merged(outages),
    faultLines,
    peak,
    perSecond: rateOf(buckets),
  };
}

/** Width reserved for an epoch label such as "epoch 12", px. */
const LABEL_PX = 62;

/** Distance of a label from the visible left edge, px. */
const EDGE_PX = 6;

function labelsOf(epochs: readonly EpochSpan[], widthPx: number, leftPx: number): EpochLabel[] {
  const labels: EpochLabel[] = [];
  let freeUntil = widthPx;
  for (const { epoch, fromPx, toPx } of epochs.toReversed()) {
    if (toPx <= leftPx) break;
    // If an epoch began before the visible part, put its label at the left edge.
    const startPx = fromPx < leftPx ? leftPx + EDGE_PX : fromPx;
    const x = Math.max(leftPx, Math.min(startPx, freeUntil - LABEL_PX));
    // Skip an older epoch's label if it does not fit between the start of that epoch and the next label.
    if (labels.length > 0 && x < startPx) continue;
    labels.unshift({ epoch, x });
    freeUntil = x;
  }
  return labels;
}

interface PixelGap {
  fromPx: number;
  toPx: number;
}

/** Returns the px range of the bars that an outage overlaps, at least two bars wide so that it is visible. */
function layFault(buckets: readonly TxnBucket[], { fromMs, toMs }: OutagePeriod): PixelGap | null {
  const first = buckets.findIndex((bucket) => bucket.atMs >= fromMs);
  if (first < 0 || (toMs !== null && toMs < (buckets[0]?.atMs ?? 0) - (buckets[0]?.spanMs ?? 0))) return null;
  const after = toMs === null ? -1 : buckets.findIndex((bucket) => bucket.atMs > toMs);
  const end = after < 0 ? buckets.length : after;
  return { fromPx: first * BAR_PX, toPx: Math.max(end, first + 2) * BAR_PX };
}

function merged(gaps: readonly PixelGap[]): PixelGap[] {
  const result: PixelGap[] = [];
  for (const gap of [...gaps].sort((a, b) => a.fromPx - b.fromPx)) {
    const last = result.at(-1);
    if (last !== undefined && gap.fromPx <= last.toPx) last.toPx = Math.max(last.toPx, gap.toPx);
    else result.push({ ...gap });
  }
  return result;
}

/** Returns transactions per second, averaged over the last five seconds or since the last gap in the data. */
function rateOf(buckets: readonly TxnBucket[]): number {
  let txns = 0;
  let spanMs = 0;
  for (let index = buckets.length - 1; index >= 0 && spanMs < 5_000; index -= 1) {
    const bucket = buckets[index];
    if (bucket?.txns === undefined || bucket.txns === null) break;
    txns += bucket.txns;
    spanMs += bucket.spanMs;
  }
  return spanMs === 0 ? 0 : Math.round((txns / spanMs) * 10_000) / 10;
}
