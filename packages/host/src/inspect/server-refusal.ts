import { LogError } from '@vivarium/engine';
import type { StorageFolders } from '../storage/data-directory.ts';
import { planEpochs } from '../storage/epoch-files.ts';
import { heldZxid, recoverDirectory } from '../storage/recover-directory.ts';
import { EpochFileError } from '../storage/storage-error.ts';
import type { ScanOptions } from './scan-types.ts';

/** The error with which Vivarium's server exits at its start. */
export interface ServerRefusal {
  /** Path of the file, or of the folder if the epoch files do not fit. */
  readonly file: string;
  readonly byte: number | null;
  readonly message: string;
}

/** Runs the recovery of Vivarium's server with default settings, and writes nothing. Returns null if it would start. */
export async function serverRefusal(
  folders: StorageFolders,
  { onRead }: ScanOptions,
): Promise<ServerRefusal | null> {
  try {
    const recovered = await recoverDirectory(folders, { trustEmptySnapshot: false, onRead });
    await planEpochs(folders.snapshotDirectory, heldZxid(recovered));
    return null;
  } catch (error) {
    if (error instanceof LogError) return { file: error.file, byte: error.offset, message: error.message };
    if (error instanceof EpochFileError)
      return { file: folders.snapshotDirectory, byte: null, message: error.message };
    throw error;
  }
}
