import { logFiles, snapshotFiles } from '@vivarium/engine';

/** A snapshot or log file of the recorded tree history. */
export interface HistoryFile {
  readonly name: string;
  readonly bytes: number;
  /** Wall clock of the last write, ms since 1970. */
  readonly writtenMs: number;
}

export interface RetentionLimits {
  readonly bytesMax: number;
  readonly ageMaxMs: number;
}

/** Snapshots that are always kept: one to recover from, and a fallback in case it is unreadable. */
const SNAPSHOTS_NEEDED = 2;
/**
 * Fraction of the history's size limit that snapshots may use. The rest is for logs, which can be queried even without
 * a preceding snapshot.
 */
const SNAPSHOT_SHARE = 0.5;

/**
 * Returns the files to delete, oldest first, so that the history stays within its limits. Rebuilding a past state needs
 * a log and a snapshot before that log. The files that recovery needs are never returned: the two newest snapshots, and
 * the logs after the older of the two.
 */
export function planRetention(
  files: readonly HistoryFile[],
  nowMs: number,
  { bytesMax, ageMaxMs }: RetentionLimits,
): string[] {
  const names = files.map(({ name }) => name);
  const snapshots = snapshotFiles(names);
  const needed = snapshots.slice(-SNAPSHOTS_NEEDED);
  const [oldest] = needed;
  if (oldest === undefined) return [];
  const gone: string[] = [];
  const sizes = new Map(files.map((file) => [file.name, file]));
  const bytesOf = (name: string): number => sizes.get(name)?.bytes ?? 0;
  let bytes = files.reduce((sum, file) => sum + file.bytes, 0);
  let snapshotBytes = snapshots.reduce((sum, { name }) => sum + bytesOf(name), 0);
  const optional = snapshots.slice(0, -SNAPSHOTS_NEEDED);
  const dropSnapshot = (): void => {
    const name = optional.shift()?.name ?? '';
    gone.push(name);
    bytes -= bytesOf(name);
    snapshotBytes -= bytesOf(name);
  };
  while (optional.length > 0 && snapshotBytes > SNAPSHOT_SHARE * bytesMax) dropSnapshot();
  const logs = logFiles(names);
  for (const [at, log] of logs.entries()) {
    const next = logs[at + 1];
    // Keep this log and all later ones if it may hold transactions after the oldest snapshot that recovery needs. A log
    // ends before the next log's first zxid.
    if (next === undefined || next.zxid > oldest.zxid + 1) break;
    const file = sizes.get(log.name);
    if (file === undefined || (bytes <= bytesMax && nowMs - file.writtenMs <= ageMaxMs)) break;
    gone.push(log.name);
    bytes -= file.bytes;
    // Also delete the snapshots that needed this log: without it, no later state can be rebuilt from them.
    while (optional[0] !== undefined && optional[0].zxid + 1 < next.zxid) dropSnapshot();
  }
  return gone;
}
