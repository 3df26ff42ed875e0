import type { Manifest } from './manifest.ts';

export interface StoredBackup {
  readonly manifest: Manifest;
  readonly isPinned: boolean;
  /** Size of the snapshot in the store today; null if it is missing. */
  readonly storedBytes: number | null;
}

/** A backup as a local folder with `manifest.json` and `version-2/`. Only read it, and release it when done. */
export interface FetchedBackup {
  readonly manifest: Manifest;
  readonly dir: string;
  /** Path of the snapshot file. */
  readonly snapshot: string;
  release(): Promise<void>;
}

/** The backups of one ensemble. Those of other ensembles in the same place do not exist for it. */
export interface BackupStore {
  /** Returns the finished backups, newest first. */
  list(): Promise<StoredBackup[]>;
  /** @throws NOT_FOUND */
  fetch(id: string): Promise<FetchedBackup>;
}
