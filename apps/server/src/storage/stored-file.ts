import { readFileSync, statSync } from 'node:fs';
import { chown, mkdir, open, rm, stat } from 'node:fs/promises';
import { dirname } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { StartError } from '@vivarium/host';
import { isNewer } from './files/refuse-newer.ts';
import { replaceFile } from './files/replace-file.ts';

const VERSION = 1;
/** Minimum time between two checks of whether the file has changed, ms. */
const NOTICED_MS = 1_000;
const LOCK_TRIES = 40;
const LOCK_PAUSE_MS = 50;
/** A lock file older than this is assumed to belong to a dead process and is removed, ms. */
const LOCK_MS = 10_000;

/**
 * A list stored as a JSON file in the data folder; only the file's owner can read it. The server and commands like
 * `vivarium account` may change the file concurrently, and each picks up the other's changes.
 */
export class StoredFile<Entry> {
  readonly #path: string;
  #entries: readonly Entry[] = [];
  #state = '';
  #readAtMs = Number.NEGATIVE_INFINITY;

  constructor(path: string) {
    this.#path = path;
  }

  /** Returns the list, which may be up to a second out of date. @throws StartError if a newer release wrote the file */
  entries(): readonly Entry[] {
    const nowMs = performance.now();
    if (nowMs - this.#readAtMs >= NOTICED_MS) {
      this.#read();
      this.#readAtMs = nowMs;
    }
    return this.#entries;
  }

  /** Calls `change` with the current list and stores the list that it returns. */
  async change(change: (entries: readonly Entry[]) => readonly Entry[]): Promise<void> {
    // An account may be made before the first start of the server.
    await mkdir(dirname(this.#path), { recursive: true, mode: 0o700 });
    const unlock = await lock(`${this.#path}.lock`);
    try {
      this.#read();
      const entries = change(this.#entries);
      await replaceFile(this.#path, `${JSON.stringify({ version: VERSION, entries }, null, 1)}\n`);
      await giveToOwner(this.#path);
      this.#entries = entries;
      this.#state = '';
    } finally {
      await unlock();
    }
  }

  #read(): void {
    const now = statSync(this.#path, { throwIfNoEntry: false });
    const state = now === undefined ? 'none' : `${now.ino}/${now.mtimeMs}/${now.size}`;
    if (state === this.#state) return;
    const stored =
      now === undefined ? { entries: [] } : (JSON.parse(readFileSync(this.#path, 'utf8')) as Stored<Entry>);
    if (isNewer(stored, 'version', VERSION))
      throw new StartError(`${this.#path} was written by a newer Vivarium, and this one cannot read it`);
    this.#entries = stored.entries;
    this.#state = state;
  }
}

interface Stored<Entry> {
  readonly entries: readonly Entry[];
}

/**
 * If this process is root, changes the file's owner to the owner of its folder. Otherwise the server could not read a
 * file written by `sudo vivarium account add`.
 */
async function giveToOwner(path: string): Promise<void> {
  if (process.getuid?.() !== 0) return;
  const { uid, gid } = await stat(dirname(path));
  await chown(path, uid, gid);
}

/** Locks a file against other processes. Returns a function that releases the lock. */
async function lock(path: string): Promise<() => Promise<void>> {
  for (let tries = 1; ; tries += 1) {
    try {
      await (await open(path, 'wx', 0o600)).close();
      return () => rm(path, { force: true });
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
      const made = await stat(path).catch(() => null);
      if (made !== null && Date.now() - made.mtimeMs > LOCK_MS) await rm(path, { force: true });
      else if (tries === LOCK_TRIES)
        throw new StartError(`another program is changing this file: ${path} exists`);
      else await delay(LOCK_PAUSE_MS);
    }
  }
}
