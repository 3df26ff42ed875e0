import { mkdir, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import {
  type EnsembleMark,
  MANIFEST,
  manifestText,
  newBackupId,
  type RestorePoint,
  sha256Of,
} from '@vivarium/backups';
import { snapshotChunks } from '@vivarium/host';
import { hex64 } from '@vivarium/jute';
import { highestZxid } from '@vivarium/observe';

/**
 * Writes a chosen tree as a plain backup into a temporary folder, wherever it came from. Pages and jobs can then use
 * it like any other backup. Returns its ID, which is the original one if the tree is a backup.
 */
export async function stagePoint(
  { state, timeMs, isWalked, backupId }: RestorePoint,
  folder: string,
  ensemble: EnsembleMark,
): Promise<string> {
  const { tree, sessions, zxid, isExact } = state;
  const atMs = Math.floor(timeMs ?? Date.now());
  const id = backupId ?? newBackupId(atMs);
  const path = `version-2/snapshot.${zxid.toString(16)}`;
  const snapshot = join(folder, id, path);
  await mkdir(join(folder, id, 'version-2'), { recursive: true, mode: 0o700 });
  await writeFile(snapshot, snapshotChunks({ tree, sessions, lastZxid: zxid }), { mode: 0o600 });
  const text = manifestText({
    ...{ id, ensemble, atMs, zxid: hex64(zxid), isExact },
    source: isWalked === true ? 'walk' : 'tap',
    trigger: 'command',
    file: { path, bytes: (await stat(snapshot)).size, sha256: await sha256Of(snapshot) },
    loaded: { atMs: Date.now(), znodes: tree.nodeCount - 1, highestZxid: hex64(highestZxid(tree)) },
    unread: { count: 0, paths: [] },
    applications: [],
  });
  await writeFile(join(folder, id, MANIFEST), text);
  return id;
}
