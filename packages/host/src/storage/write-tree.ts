import { open } from 'node:fs/promises';
import { type RecoveredState, SnapshotWriter } from '@vivarium/engine';

const CHUNK_BYTES = 1024 * 1024;

/** Writes a tree to a snapshot file and makes the file's content durable. The tree must not be in use by clients. */
export async function writeTree(file: string, { tree, sessions, lastZxid }: RecoveredState): Promise<void> {
  const list = [...sessions].map(([sessionId, timeoutMs]) => ({ sessionId, timeoutMs }));
  const writer = new SnapshotWriter(tree, list, lastZxid);
  const handle = await open(file, 'w', 0o644);
  try {
    for (let isLast = false; !isLast; ) {
      const { bytes, last } = writer.next(CHUNK_BYTES);
      await handle.appendFile(bytes);
      isLast = last;
    }
    await handle.sync();
  } finally {
    await handle.close();
  }
}
