import { randomInt } from 'node:crypto';
import { setImmediate as yieldTurn } from 'node:timers/promises';
import { DataTree, NO_NODE, SnapshotReader } from '@vivarium/engine';
import { readUnpacked, unpackChunks } from './read-file.ts';

const SLICE_NODES = 100_000;

export interface SnapshotFacts {
  /** The root counts once. */
  readonly znodes: number;
  /** The number of ephemerals among them. */
  readonly ephemerals: number;
  /** Highest zxid in any Stat. A fuzzy snapshot can have one above that in its name. */
  readonly highestZxid: number;
  /** The server's last zxid when it had written all znodes; null unless the file has this trailer of 3.9. */
  readonly endZxid: number | null;
  /** Paths of the znodes whose ACL the snapshot lacks. */
  readonly unknownAcls: readonly string[];
  /** Unsigned ids. */
  readonly sessions: readonly bigint[];
  /** Persistent children of the znode that was asked for. */
  readonly children: readonly { readonly name: string; readonly ctimeMs: number }[];
}

/** Takes every znode as a member's tree does, but keeps no value. The reader still checks their length and checksum. */
class TreeWithoutValues extends DataTree {
  override loadNode(
    ...[path, end, , ...rest]: Parameters<DataTree['loadNode']>
  ): ReturnType<DataTree['loadNode']> {
    return super.loadNode(path, end, null, ...rest);
  }
}

/**
 * Loads a snapshot as a starting member would, in slices that leave the event loop free.
 * @param file its path, or its name and content
 * @throws SnapshotError, errors of the file system
 */
export async function inspectSnapshot(
  file: string | { readonly name: string; readonly chunks: AsyncIterable<Uint8Array> },
  parent: string,
): Promise<SnapshotFacts> {
  const tree = new TreeWithoutValues(randomInt(2 ** 31));
  const reader = new SnapshotReader(tree);
  const visit = (chunk: Uint8Array): void => void reader.push(chunk);
  await (typeof file === 'string' ? readUnpacked(file, visit) : unpackChunks(file.chunks, visit, file.name));
  const { sessions, lastProcessedZxid, unknownAcls = [] } = reader.finish();
  // Each member writes its configuration without a transaction.
  const config = tree.find('/zookeeper/config');
  const top = tree.find(parent);
  const children = [];
  let highestZxid = 0;
  for (let node = 0; node < tree.slotLimit; node += 1) {
    if (node % SLICE_NODES === 0) await yieldTurn();
    if (!tree.isLive(node) || node === config) continue;
    highestZxid = Math.max(highestZxid, tree.mzxid(node), tree.pzxid(node));
    if (top !== NO_NODE && tree.parent(node) === top && tree.ephemeralOwner(node) === 0n)
      children.push({ name: tree.name(node), ctimeMs: tree.ctimeMs(node) });
  }
  return {
    znodes: tree.nodeCount - 1,
    ephemerals: tree.ephemeralsCount,
    highestZxid,
    endZxid: lastProcessedZxid,
    unknownAcls,
    sessions: sessions.map(({ sessionId }) => BigInt.asUintN(64, sessionId)),
    children,
  };
}
