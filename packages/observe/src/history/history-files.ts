import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { logFiles, type NamedFile, snapshotFiles } from '@vivarium/engine';

/** A snapshot or a transaction log on disk. */
export interface StoredFile extends NamedFile {
  readonly path: string;
  /** True for a snapshot whose name has no zxid. `zxid` is then 0, and the real one is known once it is loaded. */
  readonly isRenamed?: boolean;
}

/** The files from which past trees are rebuilt. Both lists begin with the oldest file. */
export interface HistoryFiles<File extends StoredFile = StoredFile> {
  readonly snapshots: readonly File[];
  readonly logs: readonly File[];
}

/** Picks the snapshots and logs among the `names` of the files in `directory`. */
export function historyFilesAmong(directory: string, names: readonly string[]): HistoryFiles {
  const stored = (file: NamedFile): StoredFile => ({ ...file, path: join(directory, file.name) });
  return { snapshots: snapshotFiles(names).map(stored), logs: logFiles(names).map(stored) };
}

export async function listHistoryFiles(directory: string): Promise<HistoryFiles> {
  return historyFilesAmong(directory, await readdir(directory));
}
