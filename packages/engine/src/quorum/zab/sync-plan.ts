import { counterOf, epochOf, type Zxid } from '@vivarium/jute';

/** How a leader synchronizes a learner. */
export type SyncPlan =
  /** Send the proposals after `from` up to `zxid`. If `from` equals `zxid`, there is nothing to send. */
  | { readonly type: 'diff'; readonly zxid: Zxid; readonly from: Zxid }
  /** The learner drops everything after `zxid`, then gets the proposals after it. */
  | { readonly type: 'trunc'; readonly zxid: Zxid; readonly from: Zxid }
  | { readonly type: 'snap' };

/** A range of committed history, oldest first, without a gap. */
export interface CommittedRange {
  readonly zxids: readonly Zxid[];
}

const SNAP: SyncPlan = { type: 'snap' };

/**
 * Chooses between DIFF, TRUNC and SNAP for a learner whose last logged zxid is `peer`.
 *
 * `committed` is the history in the leader's memory. `onDisk` is the leader's log from `peer` on; it is empty if a
 * snapshot would be cheaper.
 *
 * A zxid with counter 0 marks a new epoch and is in no log. A learner at such a zxid is never sent a TRUNC. Source:
 * Apache's LearnerHandler.syncFollower.
 */
export function planSync(
  peer: Zxid,
  lastProcessed: Zxid,
  committed: CommittedRange,
  onDisk: CommittedRange,
): SyncPlan {
  if (peer === lastProcessed) return { type: 'diff', zxid: peer, from: peer };
  const min = committed.zxids[0] ?? lastProcessed;
  const max = committed.zxids.at(-1) ?? lastProcessed;
  const isFreshEpoch = counterOf(peer) === 0;
  if (peer > max && !isFreshEpoch) {
    // Use TRUNC only within an epoch: a learner that received a snapshot at the start of its epoch has no older state
    // to roll back to.
    return epochOf(peer) === epochOf(max) ? { type: 'trunc', zxid: max, from: max } : SNAP;
  }
  if (peer >= min && peer <= max) return planFrom(peer, committed.zxids, max);
  if (peer < min && onDisk.zxids.length > 0) {
    // Use SNAP if there is a gap between the log on disk and the history in memory. Otherwise the learner's log would
    // have the same gap.
    const joined = joinHistories(onDisk.zxids, committed.zxids, max);
    return joined === null ? SNAP : planFrom(peer, joined, max);
  }
  return SNAP;
}

/**
 * Joins the zxids on disk (`older`) with those in memory (`newer`). Returns null if there is a gap between them.
 *
 * If `newer` is empty, `older` must end at `max`, the last committed zxid. A log that ends elsewhere belongs to another
 * history. This check is skipped if `max` has counter 0, because such a zxid only marks a new epoch and is in no log.
 */
function joinHistories(older: readonly Zxid[], newer: readonly Zxid[], max: Zxid): readonly Zxid[] | null {
  const first = newer[0];
  if (first === undefined) return older.at(-1) === max || counterOf(max) === 0 ? older : null;
  const overlap = older.indexOf(first);
  if (overlap !== -1) return [...older.slice(0, overlap), ...newer];
  const last = older.at(-1) as Zxid;
  return last < first && follows(last, first) ? [...older, ...newer] : null;
}

/** True if `after` can directly follow `before`: it is the next zxid, or the first transaction of a later epoch. */
function follows(before: Zxid, after: Zxid): boolean {
  return after === before + 1 || (epochOf(after) > epochOf(before) && counterOf(after) === 1);
}

function planFrom(peer: Zxid, zxids: readonly Zxid[], max: Zxid): SyncPlan {
  if (zxids.includes(peer) || counterOf(peer) === 0) return { type: 'diff', zxid: max, from: peer };
  let before: Zxid | undefined;
  for (const zxid of zxids) {
    if (zxid > peer) {
      // Use SNAP if TRUNC would cross an epoch boundary, or if we do not know the transaction to truncate to.
      if (before === undefined || epochOf(zxid) !== epochOf(peer)) return SNAP;
      return { type: 'trunc', zxid: before, from: before };
    }
    before = zxid;
  }
  return SNAP;
}
