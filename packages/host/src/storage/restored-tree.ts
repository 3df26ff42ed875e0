import { mkdir, readdir, readFile, rm } from 'node:fs/promises';
import path from 'node:path';
import {
  logFiles,
  type RecoveredState,
  SNAPSHOT_TEMPORARY_PREFIX,
  snapshotFiles,
  snapshotName,
} from '@vivarium/engine';
import type { Zxid } from '@vivarium/jute';
import { rename, syncDirectory } from '@vivarium/platform';
import type { StorageFolders } from './data-directory.ts';
import { codeOf, DiskError } from './storage-error.ts';
import { writeSynced } from './write-synced.ts';
import { writeTree } from './write-tree.ts';

// How a restored tree replaces that of a standalone server:
//
// 1. While the server serves, write the tree durably under a temporary name.
// 2. Stop the member. Write a marker file (`NOTE_NAME`) with a zxid that is higher than any in the data files.
// 3. Rename the tree's file to the snapshot name for this zxid. From here on, every start uses that snapshot.
// 4. Restart the member. Before it reads its files, move the older snapshots and logs to a backup folder and delete the
//    marker file.
//
// After a crash, the next start repeats step 4 if step 3 was done, and deletes the temporary files if not.

const TREE_NAME = `${SNAPSHOT_TEMPORARY_PREFIX}restored`;
const NOTE_NAME = `${SNAPSHOT_TEMPORARY_PREFIX}restored-zxid`;
/** Name prefix of the backup folder for the data files from before a restore. The suffix is the restored zxid. */
const ASIDE_PREFIX = 'before-restore-';

/** Writes a restored tree under a temporary name. The server may keep serving meanwhile. */
export async function storeRestored(
  { snapshotDirectory }: StorageFolders,
  state: RecoveredState,
): Promise<void> {
  await writeTree(path.join(snapshotDirectory, TREE_NAME), state);
}

/** Deletes the temporary file of `storeRestored`, unless `adoptRestored` has renamed it. */
export async function discardRestored({ snapshotDirectory }: StorageFolders): Promise<void> {
  await rm(path.join(snapshotDirectory, TREE_NAME), { force: true });
}

/**
 * Turns the temporary file written by `storeRestored` into the newest snapshot. `zxid` must be higher than every zxid
 * on disk.
 */
export async function adoptRestored({ snapshotDirectory }: StorageFolders, zxid: Zxid): Promise<void> {
  await writeSynced(path.join(snapshotDirectory, NOTE_NAME), zxid.toString(16));
  await syncDirectory(snapshotDirectory);
  await rename(path.join(snapshotDirectory, TREE_NAME), path.join(snapshotDirectory, snapshotName(zxid)));
  await syncDirectory(snapshotDirectory);
}

/**
 * After a restore, moves the older snapshots and logs to a backup folder. Call before the directory is read.
 *
 * @throws DiskError
 */
export async function setReplacedAside({ snapshotDirectory, logDirectory }: StorageFolders): Promise<void> {
  const note = path.join(snapshotDirectory, NOTE_NAME);
  try {
    const zxid = await readNote(note);
    if (zxid === null) return;
    const snapshots = snapshotFiles(await readdir(snapshotDirectory));
    if (snapshots.some(({ name }) => name === snapshotName(zxid))) {
      const folder = `${ASIDE_PREFIX}${zxid.toString(16)}`;
      const logs = logFiles(await readdir(logDirectory)).filter((each) => each.zxid <= zxid);
      const older = snapshots.filter((each) => each.zxid < zxid);
      await move(logs, logDirectory, folder);
      await move(older, snapshotDirectory, folder);
    }
    await rm(note);
    await syncDirectory(snapshotDirectory);
  } catch (error) {
    throw new DiskError('prepareDirectory', snapshotDirectory, error);
  }
}

async function readNote(file: string): Promise<Zxid | null> {
  try {
    const text = await readFile(file, 'latin1');
    return /^[0-9a-f]{1,14}$/.test(text) ? (Number.parseInt(text, 16) as Zxid) : null;
  } catch (error) {
    if (codeOf(error) === 'ENOENT') return null;
    throw error;
  }
}

async function move(files: readonly { name: string }[], directory: string, folder: string): Promise<void> {
  if (files.length === 0) return;
  const aside = path.join(directory, folder);
  await mkdir(aside, { recursive: true, mode: 0o700 });
  for (const { name } of files) await rename(path.join(directory, name), path.join(aside, name));
  await syncDirectory(aside);
  await syncDirectory(directory);
}
