import type { Change } from '@vivarium/contract';
import type { Stat } from '@vivarium/jute';
import type { KindSource, NodeKind } from '../znodes/node-kind.ts';
import { parentOf } from '../znodes/znode-path.ts';

/** If a node has more children than this, their names are not read. */
export const LISTED_CHILDREN_MAX = 1_000;

/** Reads the tree for the overview; all functions reject with a ZooKeeperError. */
export interface PlantSoil {
  /** Returns null if the node does not exist. */
  stat(path: string): Promise<Stat | null>;
  readonly kindOf: KindSource;
  /** Returns null if the children may not be listed, or the node does not exist. */
  childNames(path: string): Promise<readonly string[] | null>;
}

export interface Known {
  readonly stat: Stat;
  readonly made: NodeKind;
  /** Names of the children; null if they may not be listed, empty if there are too many. */
  readonly names: ReadonlySet<string> | null;
}

/** Cache of znodes read over the client connection. Each is read again only after it changed. */
export class KnownNodes {
  readonly #soil: PlantSoil;
  readonly #nodes = new Map<string, Known>();

  constructor(soil: PlantSoil) {
    this.#soil = soil;
  }

  /** Returns null if the node does not exist. */
  async read(path: string): Promise<Known | null> {
    const kept = this.#nodes.get(path);
    if (kept !== undefined) return kept;
    const stat = await this.#soil.stat(path);
    if (stat === null) return null;
    const isListed = stat.numChildren > 0 && stat.numChildren <= LISTED_CHILDREN_MAX;
    const names = isListed ? await this.#soil.childNames(path) : [];
    const made = await this.#soil.kindOf(path, stat);
    const known = { stat, made, names: names === null ? null : new Set(names) };
    this.#nodes.set(path, known);
    return known;
  }

  /** Returns a node that was read before. */
  get(path: string): Known | undefined {
    return this.#nodes.get(path);
  }

  /** Evicts the cached znodes that a change makes stale. */
  take(change: Extract<Change, { kind: 'znode' }>): void {
    const { path } = change;
    const parent = parentOf(path);
    if (change.change !== 'created') this.#nodes.delete(path);
    if ((change.change === 'created' || change.change === 'deleted') && parent !== null)
      this.#nodes.delete(parent);
  }

  clear(): void {
    this.#nodes.clear();
  }

  /** Evicts all cached znodes except `paths`, because the others are not kept up to date. */
  keepOnly(paths: ReadonlySet<string>): void {
    for (const path of this.#nodes.keys()) if (!paths.has(path)) this.#nodes.delete(path);
  }
}
