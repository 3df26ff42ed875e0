import { readFile, rm } from 'node:fs/promises';
import path from 'node:path';
import { EPOCH_FILES, EPOCH_TEMPORARY, EpochError, type Epochs, settledEpochs } from '@vivarium/engine';
import type { Zxid } from '@vivarium/jute';
import { rename, syncDirectory } from '@vivarium/platform';
import { codeOf, DiskError, EpochFileError } from './storage-error.ts';
import { writeSynced } from './write-synced.ts';

type EpochName = keyof Epochs;

const fileOf = (directory: string, name: EpochName): string => path.join(directory, EPOCH_FILES[name]);

/**
 * Writes the acceptedEpoch and currentEpoch files: decimal text, replaced atomically.
 *
 * A new epoch is recorded on disk before its first transaction:
 * 1. While a member syncs with the leader, it logs transactions of later epochs. It updates currentEpoch only after it
 *    has logged them all.
 * 2. If the member crashes during the sync, the epoch of its last zxid is above currentEpoch. The same mismatch occurs
 *    if the files of two members were mixed up.
 * 3. To distinguish the two cases, the later epoch is first written durably to currentEpoch's temporary file, as in
 *    Apache. At the next start, that file shows that the cause was a crash.
 * 4. After such a crash, the member uses the epoch of its last zxid, even if the temporary file has a later epoch. The
 *    sync did not finish, so the member may lack transactions that the later epoch would imply.
 */
export class EpochFiles {
  private readonly directory: string;
  /** The newest epoch in currentEpoch or in its temporary file. */
  private vouched: number;
  private tail: Promise<void> = Promise.resolve();

  constructor(directory: string, current: number) {
    this.directory = directory;
    this.vouched = current;
  }

  /**
   * Writes a new epoch to currentEpoch's temporary file, so that recovery can recognise a crash during the sync with
   * the leader. Resolves when transactions of this epoch may be logged.
   */
  claim(epoch: number): Promise<void> {
    if (epoch <= this.vouched) return this.tail;
    this.vouched = epoch;
    return this.inOrder(async () => {
      await this.writeTemporary('current', epoch);
      await syncDirectory(this.directory);
    });
  }

  /** Resolves when the epoch is durable. */
  store(name: EpochName, epoch: number): Promise<void> {
    if (name === 'current') this.vouched = epoch;
    return this.inOrder(async () => {
      await this.writeTemporary(name, epoch);
      await rename(this.temporary(name), path.join(this.directory, EPOCH_FILES[name]));
      await syncDirectory(this.directory);
    });
  }

  private inOrder(run: () => Promise<void>): Promise<void> {
    this.tail = this.tail.then(run);
    // Avoid an unhandled rejection, which would end the process. Callers handle the failure.
    this.tail.catch(() => {});
    return this.tail;
  }

  private temporary(name: EpochName): string {
    return path.join(this.directory, EPOCH_FILES[name] + EPOCH_TEMPORARY);
  }

  private async writeTemporary(name: EpochName, epoch: number): Promise<void> {
    await writeSynced(this.temporary(name), String(epoch));
  }
}

/**
 * Reads the accepted and the current epoch at startup. Rewrites their files where `settledEpochs` requires it, and
 * deletes the temporary files. Throws StorageError.
 */
export async function settleEpochs(directory: string, lastZxid: Zxid | null): Promise<Epochs> {
  const { epochs, store } = await planEpochs(directory, lastZxid);
  const files = new EpochFiles(directory, epochs.current);
  for (const name of store) await files.store(name, epochs[name]);
  for (const name of ['current', 'accepted'] as const) {
    await rm(fileOf(directory, name) + EPOCH_TEMPORARY, { force: true });
  }
  return epochs;
}

/** Reads the epoch files, and returns what `settleEpochs` has to do. Throws StorageError. */
export async function planEpochs(
  directory: string,
  lastZxid: Zxid | null,
): Promise<ReturnType<typeof settledEpochs>> {
  const texts = {
    current: await readText(fileOf(directory, 'current')),
    accepted: await readText(fileOf(directory, 'accepted')),
    claimed: await readText(fileOf(directory, 'current') + EPOCH_TEMPORARY),
  };
  try {
    return settledEpochs(texts, lastZxid);
  } catch (error) {
    if (!(error instanceof EpochError)) throw error;
    throw new EpochFileError(`${path.join(directory, EPOCH_FILES[error.file])} ${error.reason}`);
  }
}

/** Returns null if the file does not exist. */
async function readText(file: string): Promise<string | null> {
  try {
    return await readFile(file, 'latin1');
  } catch (error) {
    if (codeOf(error) === 'ENOENT') return null;
    throw new DiskError('read', file, error);
  }
}
