import { join } from 'node:path';
import { apiError, FaultError } from '@vivarium/base';
import type { Position } from '@vivarium/observe';
import type { Scratch } from '@vivarium/platform';
import {
  type EnsembleMark,
  isBackupId,
  isSameEnsemble,
  type Manifest,
  parseManifest,
} from '../files/manifest.ts';
import { NoIdentityError } from './age.ts';
import {
  ArchivedError,
  type BackupFolder,
  type BackupStorage,
  type CheckMarker,
  ignoreStorageError,
  type UnreadableReason,
} from './backup-storage.ts';
import { decrypted, type FetchedBackup, loadStored, sha256Of } from './open-backup.ts';
import { recordsIn } from './records.ts';

export { type FetchedBackup, sha256Of };

export interface StoredBackup {
  readonly manifest: Manifest;
  readonly isPinned: boolean;
  /** Set if an operator has accepted its tree as the right one, although it differs from those before. */
  readonly isAccepted?: boolean;
  /** Size of the snapshot in the store today; null if it is missing. */
  readonly storedBytes: number | null;
  /** Set once a fetch or a check has found that the snapshot no longer has its checksum. */
  readonly hasChanged?: boolean;
  /** Set if it had its checksum at the last check, but did not load. */
  readonly isUnloadable?: boolean;
  readonly unavailable?: UnreadableReason | undefined;
  /** Number of znodes without their ACL that the last check found, beyond what the manifest says. */
  readonly lackedAcls?: number | undefined;
  /** Times of the last check that loaded it, and of the last one that could only compare its checksum. */
  readonly loadedAtMs?: number | undefined;
  readonly summedAtMs?: number | undefined;
  /** How far its transactions were stored; see records.ts. Earlier releases wrote none. */
  readonly records?: readonly Position[];
  /** Checksums of its pieces that were found damaged. */
  readonly damagedPieces?: readonly string[];
  /** The epochs that restores have noted here. */
  readonly restoredEpochs?: readonly number[];
}

/** Why a backup is left out of a list. */
export type ManifestFault = 'damaged' | 'newer' | UnreadableReason;
type OnUnreadable = (id: string, why: ManifestFault) => void;

/** The backups of one ensemble. Those of other ensembles in the same place do not exist for it. */
export interface BackupStore {
  /** Returns the finished backups, newest first. @throws BACKUP_STORE */
  list(): Promise<StoredBackup[]>;
  /** Calls `listener` with the id of each backup that a user deletes. */
  onRemove(listener: (id: string) => void): void;
  /**
   * Checks the snapshot's checksum too, and decrypts it.
   * @throws NOT_FOUND, BACKUP_DAMAGED, BACKUP_ENCRYPTED, BACKUP_ARCHIVED, BACKUP_STORE
   */
  fetch(id: string): Promise<FetchedBackup>;
}

const isFinding = (name: string): name is CheckMarker =>
  /^(damaged|unloadable|archived|unreadable|(loaded|summed|lacks-acls)-\d+)$/.test(name);
/** Whether a finding is about reading the file, so that a fetch with the right checksum disproves it. */
const isAboutReading = (name: CheckMarker): boolean => ['damaged', 'archived', 'unreadable'].includes(name);

/** A store that can also be changed. Its methods throw BACKUP_STORE if the place fails. */
export class ManagedStore implements BackupStore {
  readonly storage: BackupStorage;
  /** Secret keys of age. */
  readonly identities: readonly string[];
  readonly #ensemble: EnsembleMark | null;
  readonly #onRemove: ((id: string) => void)[] = [];
  /** Findings that a full or read-only place did not take. They count instead of the stored ones. */
  readonly #unsaved = new Map<string, readonly CheckMarker[]>();

  /** @param ensemble null for the backups of all ensembles */
  constructor(
    storage: BackupStorage,
    ensemble: EnsembleMark | null,
    { identities = [] }: { readonly identities?: readonly string[] | undefined } = {},
  ) {
    this.storage = storage;
    this.identities = identities;
    this.#ensemble = ensemble;
  }

  /** @param onUnreadable receives the backups that are left out because of their manifest */
  async list(onUnreadable?: OnUnreadable): Promise<StoredBackup[]> {
    const entries = await this.#ask(() => this.storage.entries());
    return entries
      .flatMap((entry) => this.#backupOf(entry, onUnreadable) ?? [])
      .sort((a, b) => b.manifest.atMs - a.manifest.atMs);
  }

  async fetch(id: string, signal?: AbortSignal): Promise<FetchedBackup> {
    const { entry, backup } = await this.#find(id);
    if (backup.manifest.encryption !== undefined && this.identities.length === 0)
      throw apiError('BACKUP_ENCRYPTED', { about: id });
    const stored = await this.#read(entry, backup, signal);
    if (stored instanceof FaultError) throw stored;
    return this.#ask(() => decrypted(stored, this.identities));
  }

  /** Like `fetch`, but returns the files as they are stored, with the manifest beside them. */
  async fetchStored(id: string): Promise<FetchedBackup> {
    const { entry, backup } = await this.#find(id);
    const stored = await this.#read(entry, backup);
    if (stored instanceof FaultError) throw stored;
    return stored;
  }

  /**
   * Reads a backup again, compares its checksum, loads it unless it is encrypted and the store has no identities, and
   * stores the result, which the next list shows.
   *
   * @throws NOT_FOUND, BACKUP_ENCRYPTED if no identity fits, BACKUP_STORE if the local disk is full
   */
  async check(id: string, wallMs: () => number, signal?: AbortSignal): Promise<void> {
    const { entry, backup } = await this.#find(id);
    const { encryption, ensemble, unread } = backup.manifest;
    const stored = await this.#read(entry, backup, signal);
    if (stored instanceof FaultError) return;
    let found: CheckMarker[];
    try {
      if (encryption !== undefined && this.identities.length === 0) {
        const retained = this.#findingsOf(entry).filter(
          (each) => !isAboutReading(each) && !/^summed-/.test(each),
        );
        found = [...retained, `summed-${wallMs()}`];
      } else {
        const lacked = (await loadStored(stored.snapshot, ensemble.chroot, this.identities)).unknownAcls
          .length;
        found = [`loaded-${wallMs()}`, ...(lacked > unread.count ? [`lacks-acls-${lacked}` as const] : [])];
      }
    } catch (error) {
      if (error instanceof NoIdentityError) throw apiError('BACKUP_ENCRYPTED', { about: id });
      found = [error instanceof Error && 'syscall' in error ? 'unreadable' : 'unloadable'];
    } finally {
      await stored.release();
    }
    await this.#remember(entry, found);
  }

  /** @throws NOT_FOUND */
  async pin(id: string, isPinned: boolean): Promise<void> {
    await this.#find(id);
    await this.#ask(() => this.storage.mark(id, 'pinned', isPinned));
  }

  /** Accepts the tree of a backup as the right one. @throws NOT_FOUND */
  async accept(id: string): Promise<void> {
    await this.#find(id);
    await this.#ask(() => this.storage.mark(id, 'accepted', true));
  }

  /** Deletes a backup with its transactions. @throws NOT_FOUND, BACKUP_PINNED */
  async remove(id: string): Promise<void> {
    const { backup } = await this.#find(id);
    if (!(await this.#ask(() => this.storage.remove(id)))) throw apiError('BACKUP_PINNED');
    this.#unsaved.delete(id);
    for (const listener of this.#onRemove) listener(id);
    // The retention removes whatever is left of them.
    if (backup.manifest.lastTxnMs !== undefined)
      await this.storage.removePieces(id).catch(ignoreStorageError);
  }

  onRemove(listener: (id: string) => void): void {
    this.#onRemove.push(listener);
  }

  /** Returns the stored files if their checksum is right, or else the fault of this backup, which it remembers. */
  async #read(
    entry: BackupFolder,
    { manifest, storedBytes }: StoredBackup,
    signal?: AbortSignal,
  ): Promise<FetchedBackup | FaultError> {
    const { id, file, loaded } = manifest;
    if (loaded === null || storedBytes !== file.bytes) return apiError('BACKUP_DAMAGED', { about: id });
    const before = this.#findingsOf(entry);
    const others = before.filter((each) => !isAboutReading(each));
    let local: Scratch | undefined;
    try {
      local = await this.storage.local(entry, file.path, signal);
      const snapshot = join(local.dir, file.path);
      const hasChanged = (await sha256Of(snapshot)) !== file.sha256;
      await this.#remember(entry, hasChanged ? [...others, 'damaged'] : others);
      if (!hasChanged) return { manifest, snapshot, ...local };
      await local.release();
      return apiError('BACKUP_DAMAGED', { about: id });
    } catch (error) {
      await local?.release();
      signal?.throwIfAborted();
      const { code, message } = error as NodeJS.ErrnoException;
      // A full disk here says nothing about the backup there.
      if (code === 'ENOSPC' || code === 'EDQUOT') throw apiError('BACKUP_STORE', { about: message });
      const isArchived = error instanceof ArchivedError;
      const damage = before.filter((each) => each === 'damaged');
      await this.#remember(entry, [...others, ...damage, isArchived ? 'archived' : 'unreadable']);
      return isArchived
        ? apiError('BACKUP_ARCHIVED', { about: id })
        : apiError('BACKUP_STORE', { about: message });
    }
  }

  #findingsOf({ id, files }: BackupFolder): readonly CheckMarker[] {
    return this.#unsaved.get(id) ?? [...files.keys()].filter(isFinding);
  }

  /** Replaces the findings of a backup, in memory if the place refuses them. */
  async #remember({ id, files }: BackupFolder, found: readonly CheckMarker[]): Promise<void> {
    const stored = [...files.keys()].filter(isFinding);
    try {
      for (const name of found) if (!stored.includes(name)) await this.storage.mark(id, name, true);
      for (const name of stored) if (!found.includes(name)) await this.storage.mark(id, name, false);
      this.#unsaved.delete(id);
    } catch (error) {
      ignoreStorageError(error);
      this.#unsaved.set(id, found);
    }
  }

  async #find(id: string): Promise<{ entry: BackupFolder; backup: StoredBackup }> {
    const [entry] = isBackupId(id) ? await this.#ask(() => this.storage.entries(id)) : [];
    if (entry?.unavailable === 'archived') throw apiError('BACKUP_ARCHIVED', { about: id });
    if (entry?.unavailable === 'unreadable')
      throw apiError('BACKUP_STORE', { about: `${this.storage.label}/${id}` });
    const refuseDamaged: OnUnreadable = (_id, why) => {
      if (why === 'damaged') throw apiError('BACKUP_DAMAGED', { about: id });
    };
    const backup = entry === undefined ? null : this.#backupOf(entry, refuseDamaged);
    if (entry === undefined || backup === null) throw apiError('NOT_FOUND');
    return { entry, backup };
  }

  #backupOf(entry: BackupFolder, onUnreadable?: OnUnreadable): StoredBackup | null {
    const { id, files } = entry;
    const manifest = entry.unavailable ?? parseManifest(entry.manifest);
    if (typeof manifest === 'string' || manifest.id !== id) {
      onUnreadable?.(id, typeof manifest === 'string' ? manifest : 'damaged');
      return null;
    }
    if (this.#ensemble !== null && !isSameEnsemble(manifest.ensemble, this.#ensemble)) return null;
    const found = this.#findingsOf(entry);
    const numberOf = (prefix: string): number | undefined => {
      const numbers = found
        .filter((each) => each.startsWith(prefix))
        .map((each) => Number(each.slice(prefix.length)));
      return numbers.length === 0 ? undefined : Math.max(...numbers);
    };
    const marked = (pattern: RegExp): string[] =>
      [...files.keys()].flatMap((name) => pattern.exec(name)?.[1] ?? []);
    const isArchived = entry.archived?.includes(manifest.file.path) === true || found.includes('archived');
    return {
      manifest,
      isPinned: files.has('pinned'),
      isAccepted: files.has('accepted'),
      storedBytes: files.get(manifest.file.path) ?? null,
      hasChanged: found.includes('damaged'),
      isUnloadable: found.includes('unloadable'),
      unavailable: isArchived ? 'archived' : found.find((each) => each === 'unreadable'),
      lackedAcls: numberOf('lacks-acls-'),
      loadedAtMs: numberOf('loaded-'),
      summedAtMs: numberOf('summed-'),
      records: recordsIn(entry),
      damagedPieces: marked(/^damaged-piece-([0-9a-f]{64})$/),
      restoredEpochs: marked(/^restored-(\d{1,10})$/).map(Number),
    };
  }

  async #ask<T>(action: () => Promise<T>): Promise<T> {
    try {
      return await action();
    } catch (error) {
      throw error instanceof FaultError
        ? error
        : apiError('BACKUP_STORE', { about: (error as Error).message });
    }
  }
}
