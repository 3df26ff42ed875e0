import { TXN_BUCKETS_KEPT, type TxnBucket } from '@vivarium/contract';
import { hex64 } from '@vivarium/jute';
import type { EnsembleView } from '@vivarium/timeline';
import { txnsBetween } from './txns-between.ts';

/** Counts committed transactions per interval, for the timeline. An interval without a leader has the count null. */
export class TxnBuckets {
  readonly #spanMs: number;
  readonly #layers: TxnBucket[] = [];
  #zxid: number | null = null;

  /** @param spanMs duration to assume for the timeline's first bar, which has no previous bar to measure from */
  constructor(spanMs: number) {
    this.#spanMs = spanMs;
  }

  latest(most: number): TxnBucket[] {
    return this.#layers.slice(-most);
  }

  /** Ends the current interval and returns its transaction count, which is drawn as one bar of the timeline. */
  add(view: EnsembleView, wallMs: number, tapped: number | null = null): TxnBucket {
    const zxid = tapped ?? zxidOf(view);
    const last = this.#layers.at(-1);
    const spanMs = last === undefined ? this.#spanMs : Math.max(1, wallMs - last.atMs);
    const bucket: TxnBucket = {
      atMs: wallMs,
      spanMs,
      txns: zxid === null ? null : txnsBetween(this.#zxid, zxid),
      zxid: zxid === null ? null : hex64(zxid),
      ...(zxid === null ? {} : { dataSource: dataSourceOf(view, tapped) }),
    };
    if (zxid !== null) this.#zxid = zxid;
    this.#layers.push(bucket);
    if (this.#layers.length > TXN_BUCKETS_KEPT) this.#layers.shift();
    return bucket;
  }
}

function dataSourceOf(
  { members }: EnsembleView,
  tapped: number | null,
): NonNullable<TxnBucket['dataSource']> {
  if (tapped !== null) return 'observer-tap';
  return members.some(({ thread }) => thread !== null) ? 'member-feed' : 'status-poll';
}

/** Returns the newest committed zxid; null while nothing can be committed. */
export function zxidOf({ members, verdict, gap }: EnsembleView): number | null {
  if (gap === null && verdict.kind === 'leaderUnseen') {
    const zxids = members.flatMap(({ zxid, failure }) => (zxid === null || failure !== null ? [] : [zxid]));
    return zxids.length === 0 ? null : Math.max(...zxids);
  }
  if (gap !== null || (verdict.kind !== 'led' && verdict.kind !== 'standalone')) return null;
  const id = verdict.kind === 'led' ? verdict.leader : verdict.id;
  return members.find((member) => member.id === id)?.zxid ?? null;
}
