import { KEEPER_SYSTEM_PATH, type OutlineNode } from '@vivarium/contract';
import { hex64, NO_SESSION, nameOf, parentOf, type Stat } from '@vivarium/jute';
import { isKeeperTop } from '../../tree/client-tree.ts';
import { type KindSource, type NodeKind, nodeKind } from '../../tree/node-kind.ts';
import { orNull, type TreeReader } from '../../tree/tree-reader.ts';
import { holders } from './holders.ts';
import type { RecencyTracker } from './recency.ts';

/** If a node has more children than this, their names are not read. */
const LISTED_CHILDREN_MAX = 1_000;

export interface CachedOutlineNode {
  readonly stat: Pick<Stat, 'numChildren' | 'dataLength' | 'ephemeralOwner'>;
  readonly made: NodeKind;
  /** Names of the children; null if the ACL denies `getChildren`. Empty if there are too many children to fetch. */
  readonly names: ReadonlySet<string> | null;
}

/** Placeholder for a znode whose stat the dashboard is not allowed to read. It counts as empty and persistent. */
const CLOSED: CachedOutlineNode = {
  stat: { numChildren: 0, dataLength: 0, ephemeralOwner: NO_SESSION },
  made: nodeKind(NO_SESSION),
  names: null,
};

/** Reads the znodes that the Overview draws. */
export class NodeCache {
  readonly #tree: TreeReader;
  readonly #kindOf: KindSource;

  constructor(tree: TreeReader, kindOf: KindSource) {
    this.#tree = tree;
    this.#kindOf = kindOf;
  }

  /** Returns null if the node does not exist. */
  async read(path: string): Promise<CachedOutlineNode | null> {
    const stat = await this.#tree.stat(path);
    if (stat === 'NONODE') return null;
    if (stat === 'NOAUTH') return CLOSED;
    const isListed = stat.numChildren > 0 && stat.numChildren <= LISTED_CHILDREN_MAX;
    const names = isListed ? orNull(await this.#tree.children(path))?.children : [];
    const made = await this.#kindOf(path, stat);
    const listed = { stat, made, names: names === undefined ? null : new Set(names) };
    return path === '/' ? this.#withoutKeeper(listed) : listed;
  }

  /** Removes ClickHouse Keeper's system tree from the root's children. On ZooKeeper, `/keeper` is an ordinary znode. */
  async #withoutKeeper(root: CachedOutlineNode): Promise<CachedOutlineNode> {
    const names = new Set(root.names);
    if (!names.delete(nameOf(KEEPER_SYSTEM_PATH))) return root;
    const stat = await this.#tree.stat(KEEPER_SYSTEM_PATH);
    if (typeof stat === 'string' || !isKeeperTop(KEEPER_SYSTEM_PATH, stat)) return root;
    return { ...root, names, stat: { ...root.stat, numChildren: names.size } };
  }

  /** Converts a znode to the form that pages draw. */
  async draw(
    path: string,
    { stat, made, names }: CachedOutlineNode,
    recency: RecencyTracker,
  ): Promise<OutlineNode> {
    const isEphemeral = made.kind === 'ephemeral';
    const siblings = isEphemeral ? (await this.read(parentOf(path)))?.names : null;
    return {
      path,
      kind: made.kind,
      owner: isEphemeral ? hex64(stat.ephemeralOwner) : null,
      children: stat.numChildren,
      isClosed: names === null,
      holds: siblings != null && holders([...siblings]).has(nameOf(path)),
      changedAtMs: recency.at(path),
    };
  }
}
