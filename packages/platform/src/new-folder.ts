import { chmod, lstat, mkdir, readdir, rmdir } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { MISSING, nullIf, nullIfSystemError } from './expected-errors.ts';
import { rename, syncDirectory } from './files.ts';
import { openScratch, sweepScratch } from './scratch.ts';
import { isWindows } from './system.ts';

/**
 * Creates a folder that only its owner can read, completely or not at all. `fill` writes into a hidden folder beside
 * it, and must sync its files.
 * @throws an error with the code EEXIST if anything has that name, even an empty folder
 */
export async function writeNewFolder(to: string, fill: (folder: string) => Promise<void>): Promise<void> {
  if ((await lstat(to).catch(nullIf(...MISSING))) !== null)
    throw Object.assign(new Error(`${to} exists`), { code: 'EEXIST', syscall: 'mkdir', path: to });
  await mkdir(dirname(to), { recursive: true });
  await sweepScratch(dirname(to));
  const { dir: partial, release } = await openScratch(dirname(to));
  try {
    await fill(partial);
    await seal(partial);
    // `rename` would replace an empty folder that has appeared meanwhile. Claiming the name first fails instead.
    await mkdir(to, { mode: 0o700 });
    if (isWindows()) await rmdir(to);
    await rename(partial, to).catch(async (error: unknown) => {
      await rmdir(to).catch(nullIfSystemError);
      throw error;
    });
    await syncDirectory(dirname(to));
  } finally {
    await release();
  }
}

async function seal(folder: string): Promise<void> {
  await chmod(folder, 0o700);
  for (const entry of await readdir(folder, { withFileTypes: true }))
    await (entry.isDirectory() ? seal(join(folder, entry.name)) : chmod(join(folder, entry.name), 0o600));
  await syncDirectory(folder);
}
