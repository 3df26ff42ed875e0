import fs from 'node:fs';
import path from 'node:path';
import { SNAPSHOT_TEMPORARY_PREFIX, zxidOfLog, zxidOfSnapshot } from '@vivarium/engine';
import { makePrivateFolder } from '@vivarium/platform';
import { DirectoryLock } from './directory-lock.ts';
import { NEXT_LOG_NAME } from './log-file.ts';
import { DiskError, StorageError } from './storage-error.ts';

/** Folder inside dataDir and dataLogDir, named after Apache's file format. */
const VERSION_FOLDER = 'version-2';
/** The server refuses to start if the disk has less free space than this. */
const FREE_BYTES_MIN = 1024 * 1024;

/** The `version-2` folders for snapshots and for logs; the same folder unless dataLogDir is set. */
export interface StorageFolders {
  readonly snapshotDirectory: string;
  readonly logDirectory: string;
}

/** A member's snapshot and log folders, locked against use by another member. */
export interface DataDirectory extends StorageFolders {
  release(): Promise<void>;
}

export function storageFolders(dataDir: string, dataLogDir: string): StorageFolders {
  return {
    snapshotDirectory: path.join(dataDir, VERSION_FOLDER),
    logDirectory: path.join(dataLogDir, VERSION_FOLDER),
  };
}

/**
 * Checks, creates and locks the folders in dataDir and dataLogDir. Throws StorageError, without writing
 * anything, if one of them is a file, is not writable, is full or is in use.
 */
export async function openDataDirectory(dataDir: string, dataLogDir: string): Promise<DataDirectory> {
  const folders = storageFolders(dataDir, dataLogDir);
  const { snapshotDirectory, logDirectory } = folders;
  const isShared = path.resolve(dataDir) === path.resolve(dataLogDir);
  for (const directory of isShared ? [dataDir] : [dataDir, dataLogDir]) check(directory);
  if (!isShared) checkSeparation(folders);
  const locks: DirectoryLock[] = [];
  const release = async (): Promise<void> => {
    for (const lock of locks.splice(0)) await lock.release();
  };
  try {
    for (const directory of isShared ? [snapshotDirectory] : [snapshotDirectory, logDirectory]) {
      await makeFolder(directory);
      locks.push(await DirectoryLock.acquire(directory));
    }
  } catch (error) {
    await release();
    throw error;
  }
  return { snapshotDirectory, logDirectory, release };
}

async function makeFolder(directory: string): Promise<void> {
  try {
    await makePrivateFolder(directory);
  } catch (error) {
    throw new DiskError('makeDirectory', directory, error);
  }
}

function listOf(directory: string): string[] | null {
  try {
    return fs.readdirSync(directory);
  } catch (error) {
    const code = (error as NodeJS.ErrnoException).code;
    if (code === 'ENOENT') return null;
    if (code === 'ENOTDIR')
      throw new StorageError(`${directory} is a file, not a directory: specify another directory`);
    throw new DiskError('readDirectory', directory, error);
  }
}

function check(directory: string): void {
  const names = listOf(directory);
  const folder = path.join(directory, VERSION_FOLDER);
  const inside = names === null ? null : listOf(folder);
  checkWritable(inside === null ? nearestExisting(directory) : folder);
}

/** True for the temporary files that this server leaves behind if a write is interrupted. They can be deleted. */
export function isOurTemporary(name: string): boolean {
  return name === NEXT_LOG_NAME || name.startsWith(SNAPSHOT_TEMPORARY_PREFIX);
}

function nearestExisting(directory: string): string {
  let at = path.resolve(directory);
  while (!fs.existsSync(at) && path.dirname(at) !== at) at = path.dirname(at);
  return at;
}

function checkWritable(directory: string): void {
  try {
    fs.accessSync(directory, fs.constants.W_OK | fs.constants.X_OK);
    const { bavail, bsize } = fs.statfsSync(directory);
    if (bavail * bsize < FREE_BYTES_MIN) throw Object.assign(new Error('full'), { code: 'ENOSPC' });
  } catch (error) {
    throw new DiskError('writeDirectory', directory, error);
  }
}

/**
 * Throws if the log folder holds snapshots or the snapshot folder holds logs. That usually means that dataDir or
 * dataLogDir was changed.
 */
function checkSeparation({ snapshotDirectory, logDirectory }: StorageFolders): void {
  const snapshot = listOf(logDirectory)?.find((name) => zxidOfSnapshot(name) !== null);
  if (snapshot !== undefined) {
    throw new StorageError(
      `${logDirectory} contains snapshots (${snapshot}): check dataDir and dataLogDir in the configuration`,
    );
  }
  const log = listOf(snapshotDirectory)?.find((name) => zxidOfLog(name) !== null);
  if (log !== undefined) {
    throw new StorageError(
      `${snapshotDirectory} contains transaction logs (${log}): move them to ${logDirectory}, or remove dataLogDir`,
    );
  }
}
