import { readdir, readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { refuse } from '../../base/faults.ts';
import type { BackupStore, StoredBackup } from './backup-store.ts';
import { type EnsembleMark, isBackupId, isSameEnsemble, MANIFEST, parseManifest } from './manifest.ts';

/** Returns the backups in a folder; with a null `ensemble`, those of all ensembles. */
export function folderStore(folder: string, ensemble: EnsembleMark | null): BackupStore {
  const sizeOf = async (path: string) => (await stat(path).catch(() => null))?.size ?? null;
  const read = async (id: string): Promise<StoredBackup | null> => {
    if (!isBackupId(id)) return null;
    const manifest = parseManifest(await readFile(join(folder, id, MANIFEST), 'utf8').catch(() => ''));
    if (typeof manifest === 'string' || manifest.id !== id) return null;
    if (ensemble !== null && !isSameEnsemble(manifest.ensemble, ensemble)) return null;
    const isPinned = (await sizeOf(join(folder, id, 'pinned'))) !== null;
    return { manifest, isPinned, storedBytes: await sizeOf(join(folder, id, manifest.file.path)) };
  };
  return {
    async list() {
      const ids = (await readdir(folder).catch(() => [])).sort().reverse();
      return (await Promise.all(ids.map(read))).filter((each) => each !== null);
    },
    async fetch(id) {
      const manifest = (await read(id))?.manifest;
      if (manifest === undefined) throw refuse('NOT_FOUND');
      const dir = join(folder, id);
      return { manifest, dir, snapshot: join(dir, manifest.file.path), release: async () => {} };
    },
  };
}
