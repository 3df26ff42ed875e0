import { open } from 'node:fs/promises';
import path from 'node:path';
import { type DataTree, EPOCH_FILES, NO_LISTENER, snapshotName } from '@vivarium/engine';
import { makeZxid, ZERO_ZXID } from '@vivarium/jute';
import { syncDirectory } from '@vivarium/platform';
import { snapshotChunks } from './write-tree.ts';

/** Counts of a tree that was prepared for a new ensemble. */
export interface FreshTree {
  readonly znodes: number;
  /** Ephemerals that were removed. */
  readonly ephemerals: number;
  readonly containers: number;
  readonly ttls: number;
}

/**
 * Removes from a tree what belonged to its ensemble: the ephemerals, as if their sessions had ended, and the list of
 * members, to which Curator's clients would otherwise move. Sequence counters count creates only, so they stay.
 * @param isPlain turns containers and TTL nodes into persistent znodes
 */
export function makeFresh(tree: DataTree, epoch: number, isPlain: boolean): FreshTree {
  const ephemerals = tree.ephemeralsCount;
  for (const owner of [...tree.owners()])
    for (const each of tree.ephemeralsOf(owner)) tree.delete(each, makeZxid(epoch, 0), NO_LISTENER);
  tree.setConfig(new Uint8Array(0), ZERO_ZXID, 0);
  const [containers, ttls] = [[...tree.containers()], [...tree.ttls()]];
  if (isPlain) for (const each of [...containers, ...ttls]) tree.makePersistent(tree.find(each));
  return { znodes: tree.nodeCount - 1, ephemerals, containers: containers.length, ttls: ttls.length };
}

/** Writes the files of a member that is at the start of `epoch` and has no sessions. Only their owner can read them. */
export async function writeFreshFolder(
  directory: string,
  tree: DataTree,
  epoch: number,
  signal: AbortSignal,
): Promise<void> {
  const write = async (name: string, chunks: Iterable<Uint8Array | string>): Promise<void> => {
    const handle = await open(path.join(directory, name), 'wx', 0o600);
    try {
      for (const chunk of chunks) {
        signal.throwIfAborted();
        await handle.appendFile(chunk);
      }
      await handle.sync();
    } finally {
      await handle.close();
    }
  };
  const lastZxid = makeZxid(epoch, 0);
  await write(snapshotName(lastZxid), snapshotChunks({ tree, sessions: new Map(), lastZxid }));
  for (const name of Object.values(EPOCH_FILES)) await write(name, [String(epoch)]);
  await syncDirectory(directory);
}
