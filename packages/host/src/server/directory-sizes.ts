import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { nullIfSystemError } from '@vivarium/platform';
import type { ZooConfig } from '../config/zoo-config.ts';
import { storageFolders } from '../storage/data-directory.ts';

/** Returns the total bytes of the snapshot files and of the log files, for the commands `dirs` and `conf`. */
export function directorySizes(config: ZooConfig): { data: number; log: number } {
  const { snapshotDirectory, logDirectory } = storageFolders(config.dataDir, config.dataLogDir);
  return { data: sizeOf(snapshotDirectory), log: sizeOf(logDirectory) };
}

/** Sums the file sizes in a directory, skipping files that are deleted meanwhile; -1 if the directory is unreadable. */
function sizeOf(directory: string): number {
  try {
    let bytes = 0;
    for (const name of readdirSync(directory))
      bytes += statSync(join(directory, name), { throwIfNoEntry: false })?.size ?? 0;
    return bytes;
  } catch (error) {
    return nullIfSystemError(error) ?? -1;
  }
}
