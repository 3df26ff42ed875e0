import { open, readdir, rm } from 'node:fs/promises';
import path from 'node:path';
import {
  countStranded,
  planSettlement,
  REPLACEMENT_NAME,
  SNAPSHOT_TEMPORARY_PREFIX,
  snapshotName,
} from '@vivarium/engine';
import { rename, syncDirectory } from '@vivarium/platform';
import { isOurTemporary, type StorageFolders } from './data-directory.ts';
import { type SavedTail, saveTail } from './log-tails.ts';
import type { Recovered } from './recover-directory.ts';
import { forgetReplacement } from './replacement-note.ts';
import { DiskError } from './storage-error.ts';
import { forgetSyncedNote } from './synced-note.ts';
import { truncateDirectory } from './truncate-directory.ts';
import { writeTree } from './write-tree.ts';

/**
 * Prepares a recovered directory for writing, and makes the changes durable:
 *
 * 1. Delete temporary files.
 * 2. Copy what follows the last record of the log, and then cut it off; see planSettlement.
 * 3. Finish a truncation that a power loss interrupted; see Replacement.
 * 4. If there is no snapshot, write one, because Apache and this server refuse to start from logs alone.
 *
 * Returns the copies of step 2. Throws StorageError.
 */
export async function settleDirectory(folders: StorageFolders, recovered: Recovered): Promise<SavedTail[]> {
  const { snapshotDirectory, logDirectory } = folders;
  const { cutAt } = recovered;
  try {
    await forgetSyncedNote(snapshotDirectory);
    // Delete the `Replacement` marker file before the temporary files. The marker announces that a snapshot from the
    // leader replaces the local history. A leftover temporary snapshot is the only proof that the replacement did not
    // take place. If only the marker remained, the next start could wrongly truncate the log.
    if (cutAt === null) await forgetReplacement(snapshotDirectory);
    for (const directory of new Set([snapshotDirectory, logDirectory])) {
      for (const name of await readdir(directory)) {
        const isLeftOver = isOurTemporary(name) && name !== REPLACEMENT_NAME;
        if (isLeftOver) await rm(path.join(directory, name), { force: true });
      }
    }
    const tails = await cutTail(logDirectory, recovered);
    await syncDirectory(logDirectory);
    if (cutAt !== null) {
      await truncateDirectory(folders, cutAt, async () => recovered);
      await forgetReplacement(snapshotDirectory);
    }
    if (recovered.snapshot === null) await writeSnapshot(snapshotDirectory, recovered);
    return tails;
  } catch (error) {
    throw new DiskError('prepareDirectory', logDirectory, error);
  }
}

async function cutTail(directory: string, { logs, lastZxid }: Recovered): Promise<SavedTail[]> {
  const { remove, last } = planSettlement(logs);
  const tails: SavedTail[] = [];
  for (const { name: log, ...end } of logs) {
    if (end.lostWrite === null || !(log === last?.name || remove.includes(log))) continue;
    const saved = await saveTail(directory, log, end.validBytes, lastZxid);
    if (saved !== null) tails.push({ log, ...saved, records: countStranded(end, lastZxid) });
  }
  for (const name of remove) await rm(path.join(directory, name));
  if (last === null) return tails;
  const handle = await open(path.join(directory, last.name), 'r+');
  try {
    if (last.validBytes < last.sizeBytes) await handle.truncate(last.validBytes);
    // The recovered log may exist only in the page cache. Fsync it before serving its data or appending to it.
    await handle.sync();
  } finally {
    await handle.close();
  }
  return tails;
}

async function writeSnapshot(directory: string, recovered: Recovered): Promise<void> {
  const name = snapshotName(recovered.lastZxid);
  const temporary = path.join(directory, SNAPSHOT_TEMPORARY_PREFIX + name);
  await writeTree(temporary, recovered);
  await rename(temporary, path.join(directory, name));
  await syncDirectory(directory);
}
