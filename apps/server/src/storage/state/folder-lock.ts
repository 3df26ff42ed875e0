import { randomUUID } from 'node:crypto';
import { link, readFile, rm, stat, utimes, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { parseObject } from '@vivarium/base';
import { StartError } from '@vivarium/host';
import {
  isRunning,
  MISSING,
  nullIf,
  nullIfSystemError,
  processSpace,
  processStart,
  rename,
} from '@vivarium/platform';
import Type, { type Static } from 'typebox';
import { matchesSchema } from '../../base/matches-schema.ts';

export const LOCK_FILE = 'vivarium.lock';
const VERSION = 1;
/** The holder touches the lock file every `TOUCH_MS`. A lock file that is untouched for `SILENT_MS` is stale. */
const TOUCH_MS = 1_000;
const SILENT_MS = 3_000;
/** Wait this long after replacing a stale lock, ms, so that a competing process has time to replace it too. */
const SETTLE_MS = 100;

const holderShape = Type.Object({
  /** Random id of the lock holder. It distinguishes two `FolderLock` objects in the same process. */
  id: Type.String(),
  pid: Type.Integer({ minimum: 1 }),
  /** Start time of the process that holds the lock; see `processStart`. */
  start: Type.Union([Type.String(), Type.Null()]),
  /** Identifies the pid namespace of the process that holds the lock; see `processSpace`. */
  space: Type.String(),
  /** URL of the lock holder's dashboard; null until it is served. */
  url: Type.Union([Type.String(), Type.Null()]),
  /** API token for commands of the folder's owner. Only `vivarium up` writes one. */
  token: Type.Optional(Type.String()),
});
type Holder = Static<typeof holderShape>;

/**
 * Prevents a second process from writing to a data folder. The lock ends when its process exits, even by a crash. The
 * holder touches the lock file regularly, so that processes that cannot see its pid, such as those in another
 * container, know that it is alive.
 */
export class FolderLock {
  readonly #file: string;
  readonly #touching: NodeJS.Timeout;
  #holder: Holder;
  #writing: Promise<void> = Promise.resolve();

  private constructor(file: string, holder: Holder) {
    this.#file = file;
    this.#holder = holder;
    this.#touching = setInterval(() => {
      const now = new Date();
      // Ignore errors: if the data folder was deleted, the next write to it reports that.
      void utimes(file, now, now).catch(nullIfSystemError);
    }, TOUCH_MS);
    this.#touching.unref();
  }

  /**
   * Locks a data folder. `silentMs` is how long a lock file must go untouched to count as stale.
   * @throws StartError while another process uses the folder; nothing in it has changed then
   */
  static async acquire(dataDir: string, silentMs = SILENT_MS): Promise<FolderLock> {
    const file = join(dataDir, LOCK_FILE);
    const { pid } = process;
    const start = await processStart(pid);
    const holder: Holder = { id: randomUUID(), pid, start, space: await processSpace(), url: null };
    const own = `${file}.${holder.id}`;
    for (;;) {
      const before = await readHolder(file);
      if (before !== 'none' && (await isHeld(file, before, silentMs))) throw inUse(dataDir, before);
      try {
        await write(own, holder);
        if (before === 'none') {
          if (await createLock(own, file)) break;
          continue;
        }
        // Two processes may have found the same stale lock. The last one to replace the file gets the lock; the other
        // one must detect that it lost.
        await rename(own, file);
        await pause(SETTLE_MS);
        const after = await readHolder(file);
        if (typeof after === 'object' && after?.id === holder.id) break;
      } finally {
        await rm(own, { force: true });
      }
    }
    return new FolderLock(file, holder);
  }

  /** Writes the dashboard's URL to the lock file, for other processes that find the folder locked. */
  serves(url: string, token?: string): Promise<void> {
    this.#holder = { ...this.#holder, url, ...(token && { token }) };
    this.#writing = this.#writing.then(async () => {
      const part = `${this.#file}.${this.#holder.id}`;
      await write(part, this.#holder);
      await rename(part, this.#file);
    });
    return this.#writing;
  }

  async release(): Promise<void> {
    clearInterval(this.#touching);
    await this.#writing.catch(nullIfSystemError);
    const holder = await readHolder(this.#file);
    if (typeof holder === 'object' && holder?.id === this.#holder.id) await rm(this.#file, { force: true });
  }
}

/** Returns how to reach the `vivarium up` that uses a data folder; null if none runs here, or another user runs it. */
export async function runningDashboard(dataDir: string): Promise<{ url: string; token: string } | null> {
  const file = join(dataDir, LOCK_FILE);
  const holder = await readHolder(file).catch(nullIfSystemError);
  if (holder === 'none' || !holder?.url || holder.token === undefined) return null;
  // In another container, or after a crash, the port may belong to another program.
  const isRunningHere = holder.space === (await processSpace()) && (await isHeld(file, holder, SILENT_MS));
  return isRunningHere ? { url: holder.url, token: holder.token } : null;
}

/** Reads a lock file: 'none' if it is missing, null if it is unreadable (incomplete, or from a newer release). */
async function readHolder(file: string): Promise<Holder | null | 'none'> {
  try {
    const value = parseObject(await readFile(file, 'utf8'));
    return matchesSchema(holderShape, value) ? value : null;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return 'none';
    throw error;
  }
}

async function write(file: string, holder: Holder): Promise<void> {
  await writeFile(file, `${JSON.stringify({ version: VERSION, ...holder })}\n`, { mode: 0o600 });
}

/** Creates the lock file from the prepared file `own`; returns false if another process created it first. */
async function createLock(own: string, file: string): Promise<boolean> {
  try {
    await link(own, file);
    return true;
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'EEXIST') return false;
    // Some file systems have no hard links.
    const text = await readFile(own);
    return writeFile(file, text, { flag: 'wx', mode: 0o600 }).then(
      () => true,
      (fault: NodeJS.ErrnoException) => {
        if (fault.code === 'EEXIST') return false;
        throw fault;
      },
    );
  }
}

async function isHeld(file: string, holder: Holder | null, silentMs: number): Promise<boolean> {
  if (holder !== null && holder.space === (await processSpace())) {
    if (!isRunning(holder.pid)) return false;
    const start = await processStart(holder.pid);
    if (start !== null && holder.start !== null) return start === holder.start;
  }
  return isTouched(file, silentMs);
}

/** Waits up to `silentMs`, and returns true if the file's modification time changes in that period. */
async function isTouched(file: string, silentMs: number): Promise<boolean> {
  const timeOf = (): Promise<number | null> => stat(file).then(({ mtimeMs }) => mtimeMs, nullIf(...MISSING));
  const before = await timeOf();
  for (let waitedMs = 0; waitedMs < silentMs; waitedMs += SETTLE_MS) {
    await pause(SETTLE_MS);
    if ((await timeOf()) !== before) return true;
  }
  return false;
}

function inUse(dataDir: string, holder: Holder | null): StartError {
  const who = holder === null ? 'another process' : `process ${holder.pid}`;
  const where = typeof holder?.url === 'string' ? `, whose dashboard is at ${holder.url}` : '';
  return new StartError(
    `${dataDir} is in use by ${who}${where}. Stop that Vivarium first, or choose another directory with --data`,
  );
}
