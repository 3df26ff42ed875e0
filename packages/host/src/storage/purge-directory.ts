import { readdir, rm } from 'node:fs/promises';
import path from 'node:path';
import { planPurge, SNAPSHOTS_RETAINED_MIN, snapshotFiles } from '@vivarium/engine';
import { syncDirectory } from '@vivarium/platform';
import type { StorageFolders } from './data-directory.ts';
import { isSealed } from './verify-snapshot.ts';

/**
 * Deletes the files that autopurge may delete; see planPurge. Only snapshots with a valid checksum count towards
 * `retain`. Returns the names of the deleted files. Throws errors of the file system.
 */
export async function purgeDirectory(folders: StorageFolders, retain: number): Promise<string[]> {
  const { snapshotDirectory, logDirectory } = folders;
  const snapshots = await readdir(snapshotDirectory);
  const wanted = Math.max(retain, SNAPSHOTS_RETAINED_MIN);
  const verified = new Set<string>();
  for (const { name } of snapshotFiles(snapshots).reverse()) {
    if (verified.size === wanted) break;
    const isSound = await isSealed(path.join(snapshotDirectory, name)).catch(() => false);
    if (isSound) verified.add(name);
  }
  const plan = planPurge(snapshots, await readdir(logDirectory), verified, wanted);
  // Delete logs before snapshots, in case of a crash in between. A SNAP sync leaves a gap in the logs, and its snapshot
  // is the evidence of that gap. If the snapshot were deleted first, the remaining logs could look complete.
  for (const name of plan.logs) await rm(path.join(logDirectory, name), { force: true });
  if (plan.logs.length > 0) await syncDirectory(logDirectory);
  for (const name of plan.snapshots) await rm(path.join(snapshotDirectory, name), { force: true });
  return [...plan.logs, ...plan.snapshots];
}
