import { createHash, randomBytes } from 'node:crypto';
import { readdir, rm, stat, utimes } from 'node:fs/promises';
import { join } from 'node:path';
import { nullIfSystemError } from './expected-errors.ts';
import { makePrivateFolder, rename } from './files.ts';
import { isRunning, processSpace, processStart } from './processes.ts';

const PREFIX = '.vivarium-unfinished-';
const TOUCH_MS = 30_000;
/** Work of a process on another machine counts as abandoned if it was not touched for so long, ms. */
const ABANDONED_MS = 900_000;

/** A private folder for unfinished work. If its process is killed, `sweepScratch` removes it later. */
export interface Scratch {
  readonly dir: string;
  /** Removes the folder, unless it was renamed. What cannot be removed, such as another user's work, stays. */
  release(): Promise<void>;
}

/** Names of the work that this process is doing. */
const active = new Set<string>();

const spaceOf = async () =>
  createHash('sha256')
    .update(await processSpace())
    .digest('hex')
    .slice(0, 12);

/** Returns a new name for unfinished work, from which others can tell whether this process is still doing it. */
export async function claimName(): Promise<{ readonly name: string; release(): void }> {
  const owner = [await spaceOf(), process.pid, (await processStart(process.pid)) ?? 0];
  const name = `${PREFIX}${owner.join('-')}-${randomBytes(4).toString('hex')}`;
  active.add(name);
  return { name, release: () => void active.delete(name) };
}

/** Whether `name` is from `claimName`, and nobody works on it any more. */
export async function isAbandoned(name: string, touchedAtMs: number): Promise<boolean> {
  const [, space, pid, start] =
    /^\.vivarium-unfinished-([0-9a-f]{12})-(\d+)-(\d+)-[0-9a-f]{8}$/.exec(name) ?? [];
  if (space === undefined) return false;
  if (space !== (await spaceOf())) return Date.now() - touchedAtMs > ABANDONED_MS;
  if (Number(pid) === process.pid) return !active.has(name);
  const found = await processStart(Number(pid));
  return start === '0' ? !isRunning(Number(pid)) : found !== start;
}

export async function openScratch(parent: string): Promise<Scratch> {
  const claim = await claimName();
  const dir = join(parent, claim.name);
  await makePrivateFolder(dir).catch((error: unknown) => {
    claim.release();
    throw error;
  });
  const touch = () => void utimes(dir, new Date(), new Date()).catch(nullIfSystemError);
  const timer = setInterval(touch, TOUCH_MS).unref();
  return {
    dir,
    async release() {
      clearInterval(timer);
      // The next sweep removes what is left.
      await rm(dir, { recursive: true, force: true, maxRetries: 3 }).catch(nullIfSystemError);
      claim.release();
    },
  };
}

/** Removes the abandoned work in a folder. Never rejects. */
export async function sweepScratch(parent: string): Promise<void> {
  for (const name of (await readdir(parent).catch(nullIfSystemError)) ?? []) {
    if (!name.startsWith(PREFIX)) continue;
    const found = await stat(join(parent, name)).catch(nullIfSystemError);
    if (found !== null && (await isAbandoned(name, found.mtimeMs).catch(nullIfSystemError)))
      await removeWhole(parent, name).catch(nullIfSystemError);
  }
}

/** Removes a folder so that nobody finds a part of it under its name. If `isKept` says so, puts it back instead. */
export async function removeWhole(
  parent: string,
  name: string,
  isKept?: (moved: string) => Promise<boolean>,
): Promise<boolean> {
  const claim = await claimName();
  const moved = join(parent, claim.name);
  try {
    await rename(join(parent, name), moved);
    const keeps = (await isKept?.(moved)) === true;
    await (keeps ? rename(moved, join(parent, name)) : rm(moved, { recursive: true, force: true }));
    return !keeps;
  } finally {
    claim.release();
  }
}
