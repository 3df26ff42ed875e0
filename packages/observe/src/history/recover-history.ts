import { readdir, truncate } from 'node:fs/promises';
import { join } from 'node:path';
import {
  DataTree,
  logsAfter,
  type NamedFile,
  planRecovery,
  type RecoveredState,
  Replay,
  SnapshotReader,
  TxnLogReader,
} from '@vivarium/engine';
import { type SessionId, ZERO_ZXID, type Zxid } from '@vivarium/jute';
import { readChunks } from './read-chunks.ts';

/** Tree and sessions loaded from a snapshot. `zxid` is null for the empty tree before the first transaction. */
export interface Base {
  readonly tree: DataTree;
  readonly sessions: Map<SessionId, number>;
  readonly zxid: Zxid | null;
}

/** Receives the path of a snapshot or log that could not be read whole. */
export type OnDamaged = ((file: string) => void) | undefined;

/**
 * Recovers the tree and the sessions from the history on disk, using the same code as a member's recovery. An
 * incomplete record left by an interrupted write is cut off. An empty directory gives an empty tree. Throws LogError,
 * SnapshotError or the error of the file system.
 */
export async function recoverHistory(
  directory: string,
  hashSeed: number,
  onDamaged?: OnDamaged,
): Promise<RecoveredState> {
  const names = await readdir(directory);
  const { snapshots, logs } = planRecovery(names, names);
  const { tree, sessions, zxid } = await newestSnapshot(directory, snapshots, hashSeed, onDamaged);
  const replay = new Replay(tree, sessions, zxid);
  for (const { name } of logsAfter(logs, zxid ?? ZERO_ZXID)) {
    const file = join(directory, name);
    const reader = new TxnLogReader(file);
    try {
      await readChunks(file, (chunk) => {
        reader.push(chunk, (entry, offset) => replay.accept(entry, file, offset));
        return true;
      });
      const end = reader.finish();
      if (end.lostWrite !== null) await truncate(file, end.validBytes);
    } catch (error) {
      onDamaged?.(file);
      throw error;
    }
  }
  tree.lastProcessedZxid = replay.lastZxid;
  return { tree, sessions, lastZxid: replay.lastZxid };
}

/**
 * Loads the newest readable snapshot. `snapshots` must be sorted newest first. If the list is empty, returns an empty
 * tree, because the logs then begin with the ensemble's first transaction.
 */
export async function newestSnapshot(
  directory: string,
  snapshots: readonly NamedFile[],
  hashSeed: number,
  onDamaged?: OnDamaged,
): Promise<Base> {
  let failure: unknown = null;
  for (const { name, zxid } of snapshots) {
    const tree = new DataTree(hashSeed);
    const reader = new SnapshotReader(tree);
    try {
      await readChunks(join(directory, name), (chunk) => {
        reader.push(chunk);
        return true;
      });
      const sessions = reader
        .finish()
        .sessions.map(({ sessionId, timeoutMs }) => [sessionId, timeoutMs] as const);
      tree.lastProcessedZxid = zxid;
      return { tree, sessions: new Map(sessions), zxid };
    } catch (error) {
      failure = error;
      // The limits of the history may have deleted the file since it was listed.
      if ((error as NodeJS.ErrnoException).code !== 'ENOENT') onDamaged?.(join(directory, name));
    }
  }
  if (failure !== null) throw failure;
  return { tree: new DataTree(hashSeed), sessions: new Map(), zxid: null };
}
