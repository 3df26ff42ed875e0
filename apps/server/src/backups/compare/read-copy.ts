import { readdir } from 'node:fs/promises';
import { basename } from 'node:path';
import { findPoint, isBackupId, locateFiles, MANIFEST, namesIn } from '@vivarium/backups';
import { listFolder, StartError, type StoredZnode, scanFolder, storedZnodes, znodesOf } from '@vivarium/host';
import { isWithin } from '@vivarium/jute';

/** The member's own jute.maxbuffer is unknown, so every record counts whose checksum is right. */
const ANY_LENGTH = 2 ** 30;

interface TreeCopy {
  readonly znodes: ReadonlyMap<string, StoredZnode>;
  /** Whether some of its files cannot be read to their end. */
  readonly isDamaged: boolean;
}

/** Reads a backup, the newest of several, or the files of one member. @throws StartError */
export async function readCopy(source: string, signal: AbortSignal): Promise<TreeCopy> {
  if ((await namesIn(source)).some((name) => name === MANIFEST || isBackupId(name))) {
    const { state, chroot = '/' } = await findPoint({
      source,
      wanted: null,
      lacksLossFlag: true,
      acceptsChroot: true,
      signal,
    });
    const znodes = znodesOf(state.tree);
    // The ancestors of a chroot are placeholders, which were not read from the ensemble.
    for (const path of znodes.keys()) if (!isWithin(path, chroot)) znodes.delete(path);
    return { znodes, isDamaged: false };
  }
  if (await isEmptyMember(source.split(','))) return { znodes: new Map(), isDamaged: false };
  const located = await locateFiles(source, { skipsCopies: true });
  try {
    const [member, ...others] = located.members;
    if (member?.kind !== 'folder' || others.length > 0)
      throw new StartError(
        `${source}: must be a backup or one member's data directories, as DATA or DATA,LOGS`,
      );
    if (member.logs.length === 0 && !source.includes(','))
      throw new StartError(
        `${source} has no transaction log. Specify dataLogDir too, even if it is the same directory: DATA,LOGS`,
      );
    const options = { limit: ANY_LENGTH, onRead: () => signal.throwIfAborted() };
    const folder = await listFolder({
      snapshotFolder: member.snapshotFolder.path,
      logFolder: member.logFolder.path,
    });
    const scan = await scanFolder(folder, options);
    const isDamaged =
      scan.snapshots.some(({ isSound }) => !isSound) ||
      scan.logs.some(({ parts }) => parts.some(({ kind }) => kind !== 'run'));
    return { znodes: await storedZnodes(scan, options), isDamaged };
  } finally {
    await located.close();
  }
}

/** Whether folders have a server id and no data, as on a new disk. Without the id, they may be the wrong folders. */
async function isEmptyMember(folders: readonly string[]): Promise<boolean> {
  const [data = ''] = folders;
  if (!(await namesIn(data)).includes('myid')) return false;
  // `locateFiles` explains a folder that cannot be listed.
  const lists = await Promise.allSettled(folders.map((folder) => readdir(folder, { recursive: true })));
  return lists.every(
    (list) =>
      list.status === 'fulfilled' && !list.value.some((file) => /^(snapshot|log)\./.test(basename(file))),
  );
}
