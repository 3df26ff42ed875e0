import type { Change } from '@vivarium/contract';
import { NO_SESSION, parentOrNull, type Stat } from '@vivarium/jute';
import { type KindSource, type NodeKind, nodeKind } from '../../../tree/node-kind.ts';

/** If a node has more children than this, their names are not read. */
export const LISTED_CHILDREN_MAX = 1_000;

/** Reads znodes for the Overview page. On failure, each function rejects with a ZooKeeperError. */
export interface NodeReader {
  /** Returns null if the node does not exist, and 'closed' if the server refuses its stat for lack of permission. */
  stat(path: string): Promise<Stat | 'closed' | null>;
  readonly kindOf: KindSource;
  /** Returns null if the ACL denies `getChildren`, or if the node does not exist. */
  childNames(path: string): Promise<readonly string[] | null>;
}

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

/** Cache of znodes read over the client connection. A znode is read again only after it has changed. */
export class KnownNodes {
  readonly #reader: NodeReader;
  readonly #nodes = new Map<string, Known>();

  constructor(reader: NodeReader) {
    this.#reader = reader;
  }

  /** Returns null if the node does not exist. */
  async read(path: string): Promise<Known | null> {
    const kept = this.#nodes.get(path);
    if (kept !== undefined) return kept;
    const stat = await this.#reader.stat(path);
    if (stat === null) return null;
    // Do not cache an unreadable node: no watch would report the ACL change that makes it readable.
    if (stat === 'closed') return CLOSED;
    const isListed = stat.numChildren > 0 && stat.numChildren <= LISTED_CHILDREN_MAX;
    const names = isListed ? await this.#reader.childNames(path) : [];
    const made = await this.#reader.kindOf(path, stat);
    const known = { stat, made, names: names === null ? null : new Set(names) };
    this.#nodes.set(path, known);
    return known;
  }

  /** Returns a node from the cache, without asking the server. */
  get(path: string): Known | undefined {
    return this.#nodes.get(path);
  }

  /** Evicts the cached znodes that a change makes stale. */
  take(change: Extract<Change, { kind: 'znode' }>): void {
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
