import { open, rm } from 'node:fs/promises';
import { rename } from './files.ts';

/**
 * Writes a file completely or not at all, by default readable by its owner only. A crash may still leave the old file
 * until its directory is synced.
 */
export async function replaceFile(
  file: string,
  content: string | Uint8Array | readonly Uint8Array[],
  mode = 0o600,
): Promise<void> {
  const part = `${file}.part`;
  const handle = await open(part, 'w', mode);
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
