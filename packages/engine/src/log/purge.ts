import { logFiles, snapshotFiles } from './file-names.ts';

/** Smallest autopurge.snapRetainCount that Apache accepts. */
export const SNAPSHOTS_RETAINED_MIN = 3;

/** Files to delete, in this order. */
export interface PurgePlan {
  readonly snapshots: readonly string[];
  readonly logs: readonly string[];
}

/**
 * Returns the files that an autopurge deletes: snapshots older than the `retain` newest readable ones, and logs that no
 * kept snapshot needs. Only `verified` snapshots count towards `retain`, because recovery cannot use a damaged one.
 * Source: Apache's PurgeTxnLog.
 */
export function planPurge(
  snapshotNames: Iterable<string>,
  logNames: Iterable<string>,
  verified: ReadonlySet<string>,
  retain: number,
): PurgePlan {
  const snapshots = snapshotFiles(snapshotNames);
  const sound = snapshots.filter((snapshot) => verified.has(snapshot.name));
  const oldestRetained = sound.slice(-Math.max(retain, SNAPSHOTS_RETAINED_MIN))[0];
  if (oldestRetained === undefined) return { snapshots: [], logs: [] };
  const older = logFiles(logNames).filter((log) => log.zxid <= oldestRetained.zxid);
  // Keep the last log that starts at or before `oldestKept`, because it may also contain later transactions.
  older.pop();
  return {
    snapshots: snapshots.filter((each) => each.zxid < oldestRetained.zxid).map((each) => each.name),
    logs: older.map((each) => each.name),
  };
}
