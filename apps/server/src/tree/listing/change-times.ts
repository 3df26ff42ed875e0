import type { Stat } from '@vivarium/jute';
import { DAY_MS } from '@vivarium/timeline';

/** Bounds of a time, ms by the leader's clock. `toMs` is null if only the lower bound is known. */
export interface TimeBounds {
  readonly fromMs: number;
  readonly toMs: number | null;
}

/**
 * Dates the last change of a znode. ZooKeeper stores the zxid of the last change of children (`pzxid`) without a time.
 * But zxids grow with time, and each stat gives the times of two of them, so other znodes bound it from both sides.
 */
export class ChangeTimes {
  readonly #stats: Stat[] = [];
  /** Built on first use, because most lists have no znode that needs it. */
  #index: { readonly zxids: Float64Array; readonly times: Float64Array } | null = null;

  see(stat: Stat): void {
    this.#stats.push(stat);
    this.#index = null;
  }

  /** Returns when the data or the children of a znode last changed. */
  of(stat: Stat): TimeBounds {
    const bounds = this.#byZxids(stat);
    // ClickHouse Keeper leaves `pzxid` as it is when a child is deleted, so any delete may have happened just now.
    // None has happened if `cversion` counts only the children that exist.
    const mayHideDelete = stat.isKeeper === true && stat.cversion !== stat.numChildren;
    return mayHideDelete ? { fromMs: bounds.fromMs, toMs: null } : bounds;
  }

  #byZxids({ mzxid, pzxid, mtime }: Stat): TimeBounds {
    if (pzxid <= mzxid) return { fromMs: mtime, toMs: mtime };
    this.#index ??= this.#build();
    const { zxids, times } = this.#index;
    const index = firstFrom(zxids, pzxid);
    const fromMs = Math.max(mtime, times[zxids[index] === pzxid ? index : index - 1] ?? 0);
    const laterMs = times[index];
    // The clock of a later leader may be behind.
    return { fromMs, toMs: laterMs === undefined ? null : Math.max(fromMs, laterMs) };
  }

  /** Whether a znode that was read at `readAtMs` had been unchanged for `days`; null if that is unknown. */
  isUnchanged(stat: Stat, days: number, readAtMs: number): boolean | null {
    if (days === 0) return true;
    const sinceMs = readAtMs - days * DAY_MS;
    const { fromMs, toMs } = this.of(stat);
    if (fromMs > sinceMs) return false;
    return toMs !== null && toMs <= sinceMs ? true : null;
  }

  #build(): { zxids: Float64Array; times: Float64Array } {
    const each = (take: (zxid: number, timeMs: number) => void): void => {
      for (const { czxid, ctime, mzxid, mtime } of this.#stats) {
        // The server's own znodes were not made by a transaction.
        if (czxid <= 0 || ctime <= 0) continue;
        take(czxid, ctime);
        if (mzxid !== czxid) take(mzxid, mtime);
      }
    };
    const all: number[] = [];
    each((zxid) => all.push(zxid));
    const zxids = Float64Array.from(all).sort();
    const times = new Float64Array(zxids.length);
    each((zxid, timeMs) => {
      times[firstFrom(zxids, zxid)] = timeMs;
    });
    // The znodes of one `multi` share a zxid.
    for (let index = 1; index < zxids.length; index += 1)
      if (zxids[index] === zxids[index - 1]) times[index] = times[index - 1] as number;
    return { zxids, times };
  }
}

/** Returns the index of the first zxid that is not below `zxid`. */
function firstFrom(zxids: Float64Array, zxid: number): number {
  let [low, high] = [0, zxids.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((zxids[middle] as number) < zxid) low = middle + 1;
    else high = middle;
  }
  return low;
}
