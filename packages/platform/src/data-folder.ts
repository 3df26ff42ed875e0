import { mkdir, stat } from 'node:fs/promises';
import { join, sep } from 'node:path';

/** The dashboard's data folder, unless another is named. */
export const DEFAULT_DATA_DIR = '.vivarium';
/** Subfolder of the data folder; it contains one folder per ensemble. */
export const ENSEMBLES = 'ensembles';
/** File in the data folder; it lists the connections that were made on the page. */
export const SAVED_CONNECTIONS = 'added-ensembles.json';

export function ensembleFolder(dataDir: string, name: string): string {
  return join(dataDir, ENSEMBLES, name);
}

/**
 * Creates a folder inside the data folder, with its parents, but never creates the data folder itself. Writes to
 * ZooKeeper are refused while the data folder is missing; recreating it would allow them with an empty audit log.
 *
 * @throws ENOENT if the data folder is missing
 */
export async function makeFolder(folder: string): Promise<void> {
  const end = folder.lastIndexOf(`${sep}${ENSEMBLES}${sep}`);
  if (end > 0) await stat(folder.slice(0, end));
  await mkdir(folder, { recursive: true, mode: 0o700 });
}
