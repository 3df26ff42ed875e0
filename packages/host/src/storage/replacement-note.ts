import { readdir, readFile, rm } from 'node:fs/promises';
import path from 'node:path';
import { REPLACEMENT_NAME, type Replacement, replacementText, unfinishedCut } from '@vivarium/engine';
import type { Zxid } from '@vivarium/jute';
import { syncDirectory } from '@vivarium/platform';
import type { StorageFolders } from './data-directory.ts';
import { codeOf } from './storage-error.ts';
import { writeSynced } from './write-synced.ts';

/**
 * Writes a marker file that says that a leader's snapshot is replacing this server's history (see `Replacement`). Then
 * syncs the directory.
 */
export async function noteReplacement(directory: string, replacement: Replacement): Promise<void> {
  await writeSynced(path.join(directory, REPLACEMENT_NAME), replacementText(replacement));
  await syncDirectory(directory);
}

/**
 * If a SNAP sync was interrupted while it replaced this server's history, returns the zxid to which the data must still
 * be truncated; otherwise null. The zxid comes from the marker file of `noteReplacement`. Throws file system errors.
 */
export async function readUnfinishedCut(folders: StorageFolders): Promise<Zxid | null> {
  const { snapshotDirectory, logDirectory } = folders;
  const text = await readNote(path.join(snapshotDirectory, REPLACEMENT_NAME));
  if (text === null) return null;
  const names = new Set([...(await readdir(snapshotDirectory)), ...(await readdir(logDirectory))]);
  return unfinishedCut([...names], text);
}

/** Durably deletes the marker file. Call once the truncation is durable, and log no transaction until this resolves. */
export async function forgetReplacement(directory: string): Promise<void> {
  await rm(path.join(directory, REPLACEMENT_NAME), { force: true });
  await syncDirectory(directory);
}

async function readNote(file: string): Promise<string | null> {
  try {
    return await readFile(file, 'latin1');
  } catch (error) {
    if (codeOf(error) === 'ENOENT') return null;
    throw error;
  }
}
