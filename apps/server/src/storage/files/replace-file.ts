import { open, rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import { makeFolder, rename } from '@vivarium/platform';

/** Writes a file completely or not at all, readable by its owner only. */
export async function replaceFile(file: string, content: string | Buffer | readonly Buffer[]): Promise<void> {
  await makeFolder(dirname(file));
  const part = `${file}.part`;
  const handle = await open(part, 'w', 0o600);
  try {
    for (const chunk of [content].flat()) await handle.writeFile(chunk);
    await handle.datasync();
  } catch (error) {
    // The part would keep the last free space of a full disk.
    await rm(part, { force: true });
    throw error;
  } finally {
    await handle.close();
  }
  await rename(part, file);
}
