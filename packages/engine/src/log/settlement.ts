import { counterOf, FILE_HEADER_BYTES, type Zxid } from '@vivarium/jute';
import { logFiles, snapshotFiles } from './file-names.ts';
import type { LogFileEnd } from './txn-log-reader.ts';
import { zxidOfEntry } from './txn-record.ts';

/** Changes that a recovered directory needs before anything is written to it. */
export interface Settlement {
  /** Logs to delete, in this order. */
  readonly remove: readonly string[];
  /** Newest log that has records, to be truncated after its last record; null if there is none. */
  readonly last: ReadLog | null;
}

/** A log that was read to its end. */
export interface ReadLog extends LogFileEnd {
  readonly name: string;
}

/**
 * Plans how to clean up the end of the logs.
 *
 * 1. Truncate the remains of an interrupted write and the zero padding after them. Otherwise readers, Apache's
 *    included, would report corruption once more files follow.
 * 2. Delete trailing files without records, because the next log will reuse the name. Keep empty files in the middle.
 *
 * `logs` are the logs that were read, oldest first.
 */
export function planSettlement(logs: readonly ReadLog[]): Settlement {
  const remove: string[] = [];
  for (const log of logs.toReversed()) {
    if (log.records > 0) return { remove, last: log };
    remove.push(log.name);
  }
  return { remove, last: null };
}

/** Files to delete, in this order, to remove all transactions after a zxid. */
export interface Truncation {
  /**
   * Delete these snapshots durably before changing any log. Otherwise a crash in between could leave a snapshot that
   * brings back the removed transactions.
   */
  readonly snapshots: readonly string[];
  /** Logs to delete, newest first, so that a crash leaves no gap. */
  readonly logs: readonly string[];
  /** Name of the log file that contains the last zxid to keep. Truncate it at the offset that the class `Cut` finds. */
  readonly cut: string | null;
}

/**
 * Plans the removal of all transactions after `zxid`. Returns null if no snapshot would remain: logs alone cannot
 * restore the state, so the deleted data would be lost for good.
 */
export function planTruncation(
  snapshotNames: Iterable<string>,
  logNames: Iterable<string>,
  zxid: Zxid,
): Truncation | null {
  const found = snapshotFiles(snapshotNames);
  const snapshots = found.filter((each) => each.zxid > zxid);
  if (snapshots.length === found.length) return null;
  const all = logFiles(logNames);
  const logs = all.filter((each) => each.zxid > zxid);
  return {
    snapshots: snapshots.reverse().map(({ name }) => name),
    logs: logs.reverse().map(({ name }) => name),
    cut: all.findLast((each) => each.zxid <= zxid)?.name ?? null,
  };
}

/** Result of a recovery that skipped all transactions after a zxid. */
export interface Rebuilt {
  readonly lastZxid: Zxid;
  /** Zxid of the first log record that recovery did not replay; null if it replayed all of them. */
  readonly beyond: Zxid | null;
}

/**
 * True if the recovered state is exactly the state at `zxid`. Recovery can end before `zxid`, because a SNAP sync
 * leaves a gap in the log.
 *
 * A zxid with counter 0 (the start of an epoch) is never logged. Such a zxid counts as reached if the first skipped
 * record is the first transaction of that epoch.
 */
export function isRebuilt(zxid: Zxid, { lastZxid, beyond }: Rebuilt): boolean {
  return lastZxid === zxid || (counterOf(zxid) === 0 && beyond === zxid + 1);
}

/** Finds the offset of the first record after a zxid. */
export class Cut {
  private readonly zxid: Zxid;
  private at: number | null = null;

  constructor(zxid: Zxid) {
    this.zxid = zxid;
  }

  take(entry: Uint8Array, offset: number): void {
    if (this.at === null && zxidOfEntry(entry) > this.zxid) this.at = offset;
  }

  /** Returns the file size to truncate to. If no record is later than `zxid`, all valid records are kept. */
  bytes({ validBytes }: Pick<LogFileEnd, 'validBytes'>): number {
    return this.at ?? Math.max(validBytes, FILE_HEADER_BYTES);
  }
}
