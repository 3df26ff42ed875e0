import { open } from 'node:fs/promises';

/** Fsyncs a directory, so that file creations, renames and deletions in it are durable. */
export async function syncDirectory(directory: string): Promise<void> {
  const handle = await open(directory, 'r');
  try {
    await handle.sync();
  } finally {
    await handle.close();
  }
}
