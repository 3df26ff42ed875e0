import { mkdir, open, readdir, readFile, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { inParallel } from '@vivarium/base';
import {
  MISSING,
  makeFolder,
  nullIf,
  openScratch,
  removeWhole,
  rename,
  sweepScratch,
  syncDirectory,
} from '@vivarium/platform';
import { isBackupId, MANIFEST } from '../files/manifest.ts';
import {
  type BackupFolder,
  type BackupStorage,
  isStorageError,
  RECORD,
  TRANSACTIONS,
} from './backup-storage.ts';
import { unreadableRecord } from './records.ts';

const IN_FLIGHT = 8;

/** Backups in a folder. Each is made under another name, and appears by one rename. */
export function folderStorage(folder: string): BackupStorage {
  const entry = async (id: string): Promise<BackupFolder | null> => {
    const dir = join(folder, id);
    const files = new Map<string, number>();
    for (const listed of await readdir(dir, { recursive: true })) {
      const path = listed.replaceAll('\\', '/');
      const found = path.includes('/') ? await stat(join(dir, path)).catch(nullIf('ENOENT')) : { size: 0 };
      if (found !== null) files.set(path, found.size);
    }
    const record = files.has(RECORD)
      ? await readFile(join(dir, RECORD), 'utf8').catch(nullIf('ENOENT')).catch(unreadableRecord)
      : null;
    return { id, manifest: await readFile(join(dir, MANIFEST), 'utf8'), record, files };
  };
  return {
    label: folder,
    async entries(only) {
      const names = only === undefined ? ((await readdir(folder).catch(nullIf('ENOENT'))) ?? []) : [only];
      // Another process may just be deleting one.
      const read = (id: string) =>
        entry(id)
          .catch(nullIf(...MISSING))
          .catch((error: unknown): BackupFolder => {
            if (!isStorageError(error)) throw error;
            return { id, manifest: '', unavailable: 'unreadable', files: new Map() };
          });
      return (await inParallel(names.filter(isBackupId), IN_FLIGHT, read)).filter((each) => each !== null);
    },
    async begin(id) {
      await makeFolder(folder);
      const { dir, release } = await openScratch(folder);
      return {
        dir,
        store: (path) => syncDirectory(join(dir, path, '..')),
        reread: async () => {},
        unstore: (path) => rm(join(dir, path)),
        async commit(manifest) {
          await writePrivate(join(dir, MANIFEST), manifest);
          await syncDirectory(dir);
          await rename(dir, join(folder, id));
          await syncDirectory(folder);
        },
        release,
      };
    },
    local: async ({ id }) => ({ dir: join(folder, id), release: async () => {} }),
    async mark(id, marker, isSet) {
      const file = join(folder, id, marker);
      await (isSet ? writePrivate(file, '') : rm(file, { force: true }));
      await syncDirectory(join(folder, id));
    },
    putRecord: (id, text) => putWhole(folder, join(folder, id), RECORD, text),
    async remove(id) {
      const isPinned = async (dir: string) =>
        (await stat(join(dir, 'pinned')).catch(nullIf('ENOENT'))) !== null;
      // Check again after the rename, because another process may pin it in between.
      if (await isPinned(join(folder, id))) return false;
      return (await removeWhole(folder, id, isPinned).catch(nullIf('ENOENT'))) ?? true;
    },
    ...folderPieces(folder),
    sweep: () => sweepScratch(folder),
  };
}

function folderPieces(
  folder: string,
): Pick<BackupStorage, 'pieces' | 'putPiece' | 'getPiece' | 'removePieces'> {
  const top = join(folder, TRANSACTIONS);
  const namesIn = async (dir: string) => (await readdir(dir).catch(nullIf(...MISSING))) ?? [];
  return {
    async pieces(only) {
      const ids = only === undefined ? (await namesIn(top)).filter(isBackupId) : [only];
      const list = async (id: string) => (await namesIn(join(top, id))).map((name) => ({ id, name }));
      return (await inParallel(ids, IN_FLIGHT, list)).flat();
    },
    async putPiece({ id, name }, bytes) {
      const dir = join(top, id);
      if ((await mkdir(dir, { recursive: true, mode: 0o700 })) !== undefined)
        for (const parent of [top, folder]) await syncDirectory(parent);
      await putWhole(folder, dir, name, bytes);
    },
    getPiece: ({ id, name }) => readFile(join(top, id, name)),
    removePieces: (id) => rm(join(top, id), { recursive: true, force: true }),
  };
}

/** Writes a file of the place `folder` so that it appears in `dir` whole or not at all. */
async function putWhole(
  folder: string,
  dir: string,
  name: string,
  content: string | Uint8Array,
): Promise<void> {
  const scratch = await openScratch(folder);
  try {
    await writePrivate(join(scratch.dir, name), content);
    await rename(join(scratch.dir, name), join(dir, name));
    await syncDirectory(dir);
  } finally {
    await scratch.release();
  }
}

async function writePrivate(file: string, content: string | Uint8Array): Promise<void> {
  const handle = await open(file, 'w', 0o600);
  try {
    await handle.writeFile(content);
    await handle.sync();
  } finally {
    await handle.close();
  }
}
