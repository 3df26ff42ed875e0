import { execFile } from 'node:child_process';
import fs from 'node:fs';
import { resolve } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { nullIfSystemError } from './expected-errors.ts';
import { codeOf, isLinux, isWindows, windowsProgram } from './system.ts';

/** Errors of Windows for a folder that cannot be flushed. libuv maps ERROR_INVALID_FUNCTION to EISDIR. */
const NOT_FLUSHABLE = ['EPERM', 'EACCES', 'EISDIR', 'EINVAL', 'ENOTSUP', 'EBUSY'];
/** Errors of Windows for a file that is open, for example in a virus scanner or in one of our own readers. */
const IN_USE = ['EPERM', 'EACCES', 'EBUSY'];
/** Pauses between the attempts to rename a file that is in use, ms. */
const RENAME_PAUSES_MS = [5, 10, 20, 50, 100, 200, 400, 800, 1600, 3200];
/** Security ids of a file's owner, of the system and of the administrators. Their names depend on the language. */
const TRUSTED = ['S-1-3-4', 'S-1-5-18', 'S-1-5-32-544'];

/** Fsyncs a directory, so that file creations, renames and deletions in it are durable; see `durabilityWarning`. */
export async function syncDirectory(directory: string): Promise<void> {
  try {
    // Windows flushes only handles with write access. Other systems open a directory only for reading.
    const handle = await fs.promises.open(directory, isWindows() ? 'r+' : 'r');
    try {
      await handle.sync();
    } finally {
      await handle.close();
    }
  } catch (error) {
    if (!isWindows() || !NOT_FLUSHABLE.includes(codeOf(error))) throw error;
  }
}

/**
 * Returns why a synced write may not survive a power failure on this system; null if it does. macOS needs no warning,
 * because libuv syncs there with F_FULLFSYNC.
 */
export function durabilityWarning(): string | null {
  return isWindows()
    ? 'Windows does not guarantee that the names of new files reach the disk, so a power failure can lose ' +
        'acknowledged writes. Use Linux for important data'
    : null;
}

/**
 * Returns the flag of `open` with which a write returns only when its data are durable; 0 if each write needs a sync.
 * O_DSYNC of macOS leaves the data in the drive's cache.
 */
export function syncedWriteFlag(): number {
  return isLinux() ? fs.constants.O_DSYNC : 0;
}

/** Returns the flag of `open` with which writes bypass the page cache; 0 if this system has none. */
export function directWriteFlag(): number {
  return isLinux() ? fs.constants.O_DIRECT : 0;
}

/** Renames a file or folder. Windows refuses that while the target is open, so there it retries for six seconds. */
export async function rename(from: string, to: string): Promise<void> {
  // Unlike other systems, Windows does not replace an empty folder.
  if (isWindows() && (await isFolder(to)) && (await isFolder(from))) await fs.promises.rmdir(to);
  for (const pauseMs of isWindows() ? RENAME_PAUSES_MS : []) {
    try {
      return await fs.promises.rename(from, to);
    } catch (error) {
      if (!IN_USE.includes(codeOf(error))) throw error;
    }
    await delay(pauseMs);
  }
  await fs.promises.rename(from, to);
}

async function isFolder(path: string): Promise<boolean> {
  return (await fs.promises.lstat(path).catch(nullIfSystemError))?.isDirectory() === true;
}

/** Returns a name from another machine, such as one with a time of day, in a form that this system allows for a file. */
export function allowedFileName(name: string): string {
  const escaped = (char: string): string => `%${char.charCodeAt(0).toString(16).padStart(2, '0')}`;
  return isWindows() ? name.replace(/[<>:"|?*\\\p{Cc}]/gu, escaped) : name;
}

/**
 * Creates a folder that only its owner can read; an existing one keeps its permissions. Windows ignores modes, so there
 * the folder gets an access list, which its files inherit. Resolves to false if that list could not be set.
 */
export async function makePrivateFolder(folder: string): Promise<boolean> {
  const created = await fs.promises.mkdir(folder, { recursive: true, mode: 0o700 });
  if (created === undefined || !isWindows()) return true;
  const grants = TRUSTED.map((id) => `*${id}:(OI)(CI)F`);
  const args = [resolve(folder), '/inheritance:r', '/grant:r', ...grants];
  return new Promise((done) => {
    execFile(windowsProgram('icacls'), args, { windowsHide: true }, (error) => done(error === null));
  });
}
