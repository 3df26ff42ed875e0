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

/** Reads the transactions that a learner lacks from the log files; see `HistoryStretch`. */
export function readHistory(directory: SimDirectory, range: HistoryRange): HistoryEntry[] {
  const stretch = new HistoryStretch(range);
  const names = directory.names();
  for (const name of stretch.logsIn(names)) {
    // The file may still be written to, so do not check its end.
    new TxnLogReader(name).push(directory.file(name).contents(), (entry) => stretch.take(entry));
  }
  return stretch.result(names);
}

/** True if the state at `zxid` can still be recovered after truncating there; a gap in the log can prevent that. */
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

/** Durably deletes snapshots after `zxid`. Call this before `cutLogsAfter`; see Truncation. */
export function removeSnapshotsAfter(directory: SimDirectory, zxid: Zxid): void {
  const names = directory.names();
  for (const name of planTruncation(names, names, zxid)?.snapshots ?? []) directory.remove(name);
  directory.sync();
}

/** Deletes logs after `zxid` and cuts the one that contains it. */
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
