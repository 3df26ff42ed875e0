import { existsSync } from 'node:fs';
import { cp, glob } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { StartError } from '@vivarium/host';
import {
  type CloseStack,
  ENSEMBLES,
  hasCode,
  makePrivateFolder,
  openScratch,
  SAVED_CONNECTIONS,
} from '@vivarium/platform';
import { ignoreInGit } from '../files/git-ignore.ts';
import { refuseNewer } from '../files/refuse-newer.ts';
import { FolderLock } from './folder-lock.ts';

/**
 * Creates the data folder if it is missing, and locks it until `stack` closes.
 * @throws if another process uses the folder, or if a newer version has written to it
 */
export async function openDataFolder(
  dataDir: string,
  stack: CloseStack,
  print: (line: string) => void,
): Promise<FolderLock> {
  if (!(await makePrivateFolder(dataDir).catch(explainFullDisk(dataDir))))
    print(
      `Warning: icacls could not restrict ${dataDir}, so other users may be able to read the keys in it. Use a directory in your user profile`,
    );
  const lock = await FolderLock.acquire(dataDir).catch(explainFullDisk(dataDir));
  stack.defer(() => lock.release());
  await refuseNewer(dataDir);
  await ignoreInGit(dataDir).catch((error: Error) =>
    print(
      `Warning: cannot update .gitignore in ${dataDir}, so Git may pick up the passwords in that directory: ${error.message}`,
    ),
  );
  return lock;
}

/** The files that say which ensemble a connection leads to, and which safeguards apply to it. */
const SETTINGS = [
  SAVED_CONNECTIONS,
  'guard.json',
  `${ENSEMBLES}/*/{ensemble,guard,moves}.json`,
  `${ENSEMBLES}/*/roots/*/moves.json`,
];

/** The files that list and describe the changes that can be undone. */
const UNDO_RECORDS = [
  '{audit*,labels}.jsonl',
  `${ENSEMBLES}/*/undo/*.jsonl`,
  `${ENSEMBLES}/*/roots/*/undo/*.jsonl`,
];

/** Returns a temporary data folder with the settings of `dataDir`, for a command that must neither lock nor create that. */
export async function openFolderCopy(dataDir: string, stack: CloseStack, withUndo = false): Promise<string> {
  const { dir, release } = await openScratch(tmpdir());
  stack.defer(release);
  if (existsSync(dataDir))
    for await (const file of glob(withUndo ? [...SETTINGS, ...UNDO_RECORDS] : SETTINGS, { cwd: dataDir }))
      await cp(join(dataDir, file), join(dir, file));
  return dir;
}

/** Creates a handler for `catch` that rethrows the error of a full disk as a message for the operator. */
export function explainFullDisk(dataDir: string): (error: unknown) => never {
  return (error) => {
    if (!hasCode(error, 'ENOSPC', 'EDQUOT')) throw error;
    const message = `the disk containing the data directory ${dataDir} is full. Free up space and try again`;
    throw new StartError(message, { cause: error });
  };
}
