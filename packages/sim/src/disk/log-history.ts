import {
  Cut,
  type HistoryEntry,
  type HistoryRange,
  HistoryStretch,
  isRebuilt,
  LogError,
  planTruncation,
  TxnLogReader,
} from '@vivarium/engine';
import type { Zxid } from '@vivarium/jute';
import { readLog, recover } from './recover.ts';
import type { SimDirectory } from './sim-directory.ts';

/**
 * Reads the log files and returns the transactions that a learner lacks. Returns an empty list if the log cannot supply
 * them; `HistoryStretch` lists the cases.
 */
export function readHistory(directory: SimDirectory, range: HistoryRange): HistoryEntry[] {
  const stretch = new HistoryStretch(range);
  const names = directory.names();
  for (const name of stretch.logsIn(names)) {
    // The member may still be writing this file, so do not check whether it ends with a complete record.
    new TxnLogReader(name).push(directory.file(name).contents(), (entry) => stretch.take(entry));
  }
  return stretch.result(names);
}

/**
 * True if the state at `zxid` can still be recovered after the log is truncated to `zxid`. A gap in the log can make
 * the recovery impossible.
 */
export function mayCutAfter(directory: SimDirectory, zxid: Zxid): boolean {
  const names = directory.names();
  if (planTruncation(names, names, zxid) === null) return false;
  try {
    return isRebuilt(zxid, recover(directory, zxid));
  } catch (error) {
    if (!(error instanceof LogError)) throw error;
    return false;
  }
}

/**
 * Durably deletes the snapshots after `zxid`. Call this before `cutLogsAfter`; otherwise a crash in between could leave
 * a snapshot that restores the removed transactions.
 */
export function removeSnapshotsAfter(directory: SimDirectory, zxid: Zxid): void {
  const names = directory.names();
  for (const name of planTruncation(names, names, zxid)?.snapshots ?? []) directory.remove(name);
  directory.sync();
}

/** Deletes the log files after `zxid` and truncates the log file that contains `zxid`. */
export function cutLogsAfter(directory: SimDirectory, zxid: Zxid): void {
  const names = directory.names();
  const plan = planTruncation(names, names, zxid);
  if (plan === null) return;
  for (const name of plan.logs) directory.remove(name);
  if (plan.cut !== null) {
    const file = directory.file(plan.cut);
    const cut = new Cut(zxid);
    const end = readLog(file.contents(), plan.cut, (entry, offset) => cut.take(entry, offset));
    file.truncate(cut.bytes(end));
  }
  directory.sync();
}
