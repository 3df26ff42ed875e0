import { randomUUID } from 'node:crypto';
import { chown, open, rm, stat } from 'node:fs/promises';
import { dirname } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { AccessOp } from '@vivarium/contract';
import { StartError } from '@vivarium/host';
import { MISSING, makePrivateFolder, nullIf, nullIfSystemError } from '@vivarium/platform';
import Type, { type Static, type TSchema } from 'typebox';
import { StoredFileError } from '../../base/faults.ts';
import { ignoreInGit } from './git-ignore.ts';
import { JsonFile } from './json-file.ts';

/** Minimum time between two reads of the file, ms. */
const REREAD_MS = 1_000;
const LOCK_TRIES = 40;
const LOCK_PAUSE_MS = 50;
/** A lock file older than this is assumed to belong to a dead process and is removed, ms. */
const LOCK_MS = 10_000;

const changeSchema = Type.Object({
  id: Type.String(),
  /** ISO 8601. */
  madeAt: Type.String(),
  who: Type.String(),
  from: Type.String(),
  op: Type.Unsafe<AccessOp>(Type.String()),
  about: Type.String(),
});
/** A change of the list that the audit log does not have yet. */
export type UnauditedChange = Static<typeof changeSchema>;
export type ChangeAuthor = Pick<UnauditedChange, 'who' | 'from'>;
type NoteChange = (change: Omit<UnauditedChange, 'id' | 'madeAt'>) => void;

/** The side of a list from which the server copies changes to the audit log. */
export type AuditedList = Pick<SharedList<TSchema>, 'unaudited' | 'markAudited'>;

interface Content<Entry> {
  readonly entries: readonly Entry[];
  readonly unaudited?: readonly UnauditedChange[];
}

/**
 * A list stored as a JSON file in the data folder; only the file's owner can read it. The server and commands like
 * `vivarium account` may change the file concurrently, and each picks up the other's changes.
 *
 * Only the server can extend the audit log's hash chain. A change that must be audited is therefore noted in this file,
 * in the same atomic write, and stays there until the server has recorded it.
 */
export class SharedList<Schema extends TSchema, Entry = Static<Schema>> {
  readonly #file;
  #entries: readonly Entry[] = [];
  #readAtMs = Number.NEGATIVE_INFINITY;

  /** @param isRequired if false, a damaged file counts as empty, and the next change sets it aside */
  constructor(path: string, entry: Schema, isRequired = true) {
    const schema = Type.Unsafe<Content<Entry>>(
      Type.Object({ entries: Type.Array(entry), unaudited: Type.Optional(Type.Array(changeSchema)) }),
    );
    this.#file = new JsonFile(path, { version: 1, schema, indent: 1, isRequired });
  }

  /** Returns the list, which may be up to a second out of date. @throws StartError if the file cannot be used */
  entries(): readonly Entry[] {
    const nowMs = performance.now();
    if (nowMs - this.#readAtMs >= REREAD_MS) {
      this.#entries = this.#file.readSync()?.entries ?? [];
      this.#readAtMs = nowMs;
    }
    return this.#entries;
  }

  /** Like `entries`, but a file that cannot be used is only reported, and counts as empty. */
  usableEntries(): readonly Entry[] {
    try {
      return this.entries();
    } catch (error) {
      if (error instanceof StoredFileError) return [];
      throw error;
    }
  }

  /** Returns the noted changes, oldest first; none if the file cannot be used. */
  unaudited(): readonly UnauditedChange[] {
    try {
      return this.#file.readSync()?.unaudited ?? [];
    } catch (error) {
      if (error instanceof StoredFileError) return [];
      throw error;
    }
  }

  markAudited(ids: ReadonlySet<string>): Promise<void> {
    return this.#update(({ entries, unaudited = [] }) => ({
      entries,
      unaudited: unaudited.filter(({ id }) => !ids.has(id)),
    }));
  }

  /** Calls `change` with the current list and stores the list that it returns, with the changes that it notes. */
  change(change: (entries: readonly Entry[], note: NoteChange) => readonly Entry[]): Promise<void> {
    return this.#update((content) => {
      const unaudited = [...(content.unaudited ?? [])];
      const madeAt = new Date().toISOString();
      const entries = change(content.entries, (noted) =>
        unaudited.push({ id: randomUUID(), madeAt, ...noted }),
      );
      return { entries, unaudited };
    });
  }

  async #update(update: (content: Content<Entry>) => Required<Content<Entry>>): Promise<void> {
    const { path } = this.#file;
    // An account may be made before the first start of the server.
    await makePrivateFolder(dirname(path));
    // The server's start reports a failure.
    await ignoreInGit(dirname(path)).catch(nullIfSystemError);
    const unlock = await lock(`${path}.lock`);
    try {
      const { entries, unaudited } = update(this.#file.readSync() ?? { entries: [] });
      await this.#file.write(unaudited.length === 0 ? { entries } : { entries, unaudited });
      await giveToOwner(path);
      this.#entries = entries;
    } finally {
      await unlock();
    }
  }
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
      const stats = await stat(path).catch(nullIf(...MISSING));
      if (stats !== null && Date.now() - stats.mtimeMs > LOCK_MS) await rm(path, { force: true });
      else if (tries === LOCK_TRIES)
        throw new StartError(`another program is changing this file: ${path} exists`);
      else await delay(LOCK_PAUSE_MS);
    }
  }
}
