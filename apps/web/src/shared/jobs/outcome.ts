import { CHANGED_SINCE_CODES, type Fault, type JobItem, type JobView } from '@vivarium/contract';
import { wroteNothing } from '../guard/write-outcome.ts';
import { type Counts, isCount, sumOf } from './plan-counts.ts';

/**
 * Returns a job's counts with each znode in one of them. Except in a clean-up, the server counts a changed znode as
 * failed too. An undo has no preview, so its changed znodes get a name of their own. So do those that have kept a
 * whole subtree from being deleted, because the job has skipped more than them.
 */
export function resultCounts(job: JobView): Counts {
  const { kind, counts } = job;
  const twice = kind === 'cleanup' ? 0 : sumOf(counts, 'changedSince');
  return counts.map(([name, n]) => {
    if (isCount(name, 'failed')) return [name, Math.max(0, n - twice)];
    if (isCount(name, 'changedSince') && isSubtreeKept(job)) return ['changedFirst', n];
    return [isCount(name, 'changedSince') && kind === 'undo' ? 'changedLater' : name, n];
  });
}

/** Whether a delete or a move has met changed znodes and deleted nothing. */
export function isSubtreeKept({ kind, counts, endedAtMs }: JobView): boolean {
  const isChecked = endedAtMs !== null && (kind === 'delete' || kind === 'move');
  return isChecked && sumOf(counts, 'changedSince') > 0 && sumOf(counts, 'deleted', 'inDoubt') === 0;
}

/** Whether an item is a znode that the job left alone because somebody had changed it. */
export function isChangedItem({ counts }: JobView, { what, detail }: JobItem): boolean {
  if (what === 'changedSince') return true;
  return what === 'failed' && CHANGED_SINCE_CODES.includes(detail) && sumOf(counts, 'changedSince') > 0;
}

/** Whether a job has left something undone. */
export function isPartial({ counts, fault }: JobView): boolean {
  return fault?.code === 'PARTLY_DONE' || sumOf(counts, 'failed', 'missed', 'undoFull', 'changedSince') > 0;
}

/** Whether a job has done all that it was to do. Only then may a dialog close or report success. */
export function isComplete(job: JobView): boolean {
  return job.state === 'done' && !isPartial(job);
}

/** Whether a write was refused, or has ended, because its plan no longer fits the tree. */
export function isOutdated(job: JobView | undefined, refusal: Fault | null): boolean {
  const code = (refusal ?? job?.fault)?.code;
  if (code === 'SUBTREE_CHANGED' || code === 'TARGET_CHANGED' || code === 'PLAN_NOT_READY') return true;
  return job !== undefined && job.endedAtMs !== null && sumOf(job.counts, 'changedSince', 'leftOver') > 0;
}

/** Whether a job is a save, or the undo of one, that was rejected as a whole. */
export function isRejectedTransaction(job: JobView): boolean {
  const isTransaction = job.kind === 'edit' || (job.kind === 'undo' && sumOf(job.counts, 'kept') > 0);
  return isTransaction && job.state === 'failed' && wroteNothing(job);
}
