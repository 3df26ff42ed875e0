import { counterOf, epochOf, type Zxid } from '@vivarium/jute';
import { logFiles, type NamedFile, snapshotFiles } from './file-names.ts';

/** Files in a directory from which a server can recover. */
export interface RecoveryPlan {
  /** Snapshot files, newest first. Recovery starts from the first that can be read completely. */
  readonly snapshots: readonly NamedFile[];
  /** Log files, oldest first. */
  readonly logs: readonly NamedFile[];
}

/**
 * Lists the files to recover from, given the names in the snapshot and log folders. Ignores all other files.
 */
export function planRecovery(snapshotNames: Iterable<string>, logNames: Iterable<string>): RecoveryPlan {
  return { snapshots: snapshotFiles(snapshotNames).reverse(), logs: logFiles(logNames) };
}

/**
 * True if `next` can directly follow `previous`: it is the next zxid of the same epoch, or the first transaction of a
 * later epoch.
 */
export function isSuccessor(previous: Zxid, next: Zxid): boolean {
  if (epochOf(previous) === epochOf(next)) return counterOf(next) === counterOf(previous) + 1;
  return epochOf(next) > epochOf(previous) && counterOf(next) === 1;
}

/**
 * Returns the logs that may hold transactions after `from`, oldest first. A file name gives only the first zxid, so
 * the last log that starts at or before `from` is included, unless the next log starts at `from + 1`.
 */
export function logsAfter<File extends NamedFile>(logs: readonly File[], from: Zxid): File[] {
  const later = logs.filter((log) => log.zxid > from);
  const [first] = later;
  if (first !== undefined && first.zxid === from + 1) return later;
  const before = logs.filter((log) => log.zxid <= from).at(-1);
  return before === undefined ? later : [before, ...later];
}
