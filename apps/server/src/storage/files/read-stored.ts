import { readFile } from 'node:fs/promises';
import { StartError } from '@vivarium/host';

/**
 * Returns the text of a file in the data folder; null if it does not exist.
 *
 * @throws StartError for any other error, so that the caller does not start empty and overwrite the file
 */
export function readStored(file: string): Promise<string | null> {
  return readFile(file, 'utf8').catch((cause: NodeJS.ErrnoException) => {
    if (cause.code === 'ENOENT' || cause.code === 'ENOTDIR') return null;
    throw new StartError(
      `${file} cannot be read (${cause.code}). Check its owner and permissions, or move it away`,
      { cause },
    );
  });
}
