import path from 'node:path';
import { lockDirectory, type Unlock } from '@vivarium/platform';
import { DiskError, StorageError } from './storage-error.ts';

export const LOCK_NAME = 'vivarium.lock';

/** Locks a directory for one member, for as long as the member's thread lives. */
export class DirectoryLock {
  readonly release: Unlock;

  private constructor(release: Unlock) {
    this.release = release;
  }

  /** Throws StorageError if another process has locked the directory, or if it is not writable. */
  static async acquire(directory: string): Promise<DirectoryLock> {
    const unlock = await lockDirectory(directory, LOCK_NAME).catch((error: unknown) => {
      throw new DiskError('lock', path.join(directory, LOCK_NAME), error);
    });
    if (unlock !== null) return new DirectoryLock(unlock);
    throw new StorageError(
      `${directory} is in use by another running server: stop that server or specify another directory`,
    );
  }
}
