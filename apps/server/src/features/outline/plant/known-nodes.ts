import { type Change, KEEPER_SYSTEM_PATH, type PlantNode } from '@vivarium/contract';
import { hex64, NO_SESSION, nameOf, parentOf, parentOrNull, type Stat } from '@vivarium/jute';
import { isKeeperTop } from '../../../tree/client-tree.ts';
import { type KindSource, type NodeKind, nodeKind } from '../../../tree/node-kind.ts';
import { orNull, type TreeReader } from '../../../tree/tree-reader.ts';
import { holders } from './choose.ts';
import type { Recency } from './recency.ts';

/** If a node has more children than this, their names are not read. */
export const LISTED_CHILDREN_MAX = 1_000;

export type NodeChange = Extract<Change, { kind: 'znode' }>;

export interface Known {
  readonly stat: Pick<Stat, 'numChildren' | 'dataLength' | 'ephemeralOwner'>;
  readonly made: NodeKind;
  /** Names of the children; null if the ACL denies `getChildren`. Empty if there are too many children to fetch. */
  readonly names: ReadonlySet<string> | null;
}

/** Placeholder for a znode whose stat the dashboard is not allowed to read. It counts as empty and persistent. */
const CLOSED: Known = {
  stat: { numChildren: 0, dataLength: 0, ephemeralOwner: NO_SESSION },
  made: nodeKind(NO_SESSION),
  names: null,
};

/** Cache of the znodes that the Overview draws. A znode is read again only after it has changed. */
export class KnownNodes {
  readonly #tree: TreeReader;
  readonly #kindOf: KindSource;
  readonly #nodes = new Map<string, Known>();

  /** @param tree must not lag behind the changes passed to `evict`, or a stale znode would stay cached */
  constructor(tree: TreeReader, kindOf: KindSource) {
    this.#tree = tree;
    this.#kindOf = kindOf;
  }

  /** Returns null if the node does not exist. */
  async read(path: string): Promise<Known | null> {
    const kept = this.#nodes.get(path);
    if (kept !== undefined) return kept;
    const stat = await this.#tree.stat(path);
    if (stat === 'NONODE') return null;
    // Do not cache an unreadable node: no watch would report the ACL change that makes it readable.
    if (stat === 'NOAUTH') return CLOSED;
    const isListed = stat.numChildren > 0 && stat.numChildren <= LISTED_CHILDREN_MAX;
    const names = isListed ? orNull(await this.#tree.children(path))?.children : [];
    const made = await this.#kindOf(path, stat);
    const listed = { stat, made, names: names === undefined ? null : new Set(names) };
    const known = path === '/' ? await this.#withoutKeeper(listed) : listed;
    this.#nodes.set(path, known);
    return known;
  }

  /** Removes ClickHouse Keeper's system tree from the root's children. On ZooKeeper, `/keeper` is an ordinary znode. */
  async #withoutKeeper(root: Known): Promise<Known> {
    const names = new Set(root.names);
    if (!names.delete(nameOf(KEEPER_SYSTEM_PATH))) return root;
    const stat = await this.#tree.stat(KEEPER_SYSTEM_PATH);
    if (typeof stat === 'string' || !isKeeperTop(KEEPER_SYSTEM_PATH, stat)) return root;
    return { ...root, names, stat: { ...root.stat, numChildren: names.size } };
  }

  /** Converts a znode to the form that pages draw. Its siblings are looked up in the cache. */
  draw(path: string, { stat, made, names }: Known, recency: Recency): PlantNode {
    const isEphemeral = made.kind === 'ephemeral';
    const siblings = isEphemeral ? this.#nodes.get(parentOf(path))?.names : null;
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

  /** Evicts the cached znodes that a change makes stale. */
  evict(change: NodeChange): void {
    const { path } = change;
    const parent = parentOrNull(path);
    if (change.change !== 'created') this.#nodes.delete(path);
    if ((change.change === 'created' || change.change === 'deleted') && parent !== null)
      this.#nodes.delete(parent);
  }

  clear(): void {
    this.#nodes.clear();
  }

  /** Evicts all cached znodes except `paths`. The other znodes are not kept up to date and would become stale. */
  keepOnly(paths: ReadonlySet<string>): void {
    for (const path of this.#nodes.keys()) if (!paths.has(path)) this.#nodes.delete(path);
  }
}
