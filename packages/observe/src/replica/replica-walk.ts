import { type AuthId, type DataTree, NO_NODE } from '@vivarium/engine';
import type { Stat } from '@vivarium/jute';
import { sortByName } from '@vivarium/jute';
import { isReadable } from './acl-visibility.ts';

/** Number of znodes to visit before yielding to the event loop. */
const CHUNK = 256;

/** A znode visited by `walkTree`. */
export interface WalkedNode {
  readonly path: string;
  /** The stat as a ZooKeeper client would receive it. */
  readonly stat: Stat;
  /** Whether its data may be read and its children listed. */
  readonly isReadable: boolean;
  /** A copy of the data; undefined if not requested or not readable. */
  readonly data: Uint8Array | null | undefined;
}

export interface ReplicaWalkOptions {
  readonly ids: () => readonly AuthId[];
  readonly wantsData: boolean;
  readonly signal?: AbortSignal;
}

/**
 * Returns a subtree in chunks, level by level, with siblings sorted by name. The walk remembers paths, not node ids. So
 * it stays valid if nodes are created or deleted between chunks, or if the whole tree is replaced.
 */
export async function* walkTree(
  tree: () => DataTree,
  top: string,
  { ids, wantsData, signal }: ReplicaWalkOptions,
): AsyncGenerator<WalkedNode[]> {
  let level = [top];
  while (level.length > 0) {
    const next: string[] = [];
    for (let at = 0; at < level.length; at += CHUNK) {
      const found: WalkedNode[] = [];
      for (const path of level.slice(at, at + CHUNK)) {
        const node = readReplicaNode(tree(), path, ids(), wantsData);
        if (node === null) continue;
        found.push(node);
        if (node.isReadable) addChildren(tree(), path, next);
      }
      yield found;
      await new Promise((resolve) => setImmediate(resolve));
      signal?.throwIfAborted();
    }
    level = next;
  }
}

/** Returns a node; null if it does not exist. Includes the data if they are requested and may be read. */
export function readReplicaNode(
  tree: DataTree,
  path: string,
  ids: readonly AuthId[],
  wantsData: boolean,
): WalkedNode | null {
  const node = tree.find(path);
  if (node === NO_NODE) return null;
  const mayRead = isReadable(tree, node, ids);
  const data = wantsData && mayRead ? tree.data(node) : undefined;
  return { path, stat: tree.stat(node), isReadable: mayRead, data };
}

function addChildren(tree: DataTree, path: string, into: string[]): void {
  const prefix = path === '/' ? '/' : `${path}/`;
  for (const name of sortByName(tree.children(tree.find(path)))) into.push(prefix + name);
}
