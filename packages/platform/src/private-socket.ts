import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { nullIfSystemError } from './expected-errors.ts';
import { removeAtExit } from './reaper.ts';
import { isWindows } from './system.ts';

/** A socket's path has at most 103 bytes on macOS, and `ssh` interprets characters such as `:` and `$`. */
const USABLE_FOLDER = /^\/[\w./-]{0,70}$/;

interface PrivateSocket {
  readonly path: string;
  remove(): Promise<void>;
}

/** Reserves the path of a Unix socket that only this user can reach. Returns null if the system has no place for one. */
export async function reservePrivateSocket(): Promise<PrivateSocket | null> {
  if (isWindows()) return null;
  for (const parent of [tmpdir(), '/tmp'].filter((each) => USABLE_FOLDER.test(each))) {
    const folder = await mkdtemp(join(parent, 'vivarium-')).catch(nullIfSystemError);
    if (folder === null) continue;
    const cancelRemoval = removeAtExit(folder);
    return {
      path: join(folder, 'socket'),
      async remove() {
        await rm(folder, { recursive: true }).catch(nullIfSystemError);
        cancelRemoval();
      },
    };
  }
  return null;
}
