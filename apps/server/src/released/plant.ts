import { PLANT_NODES_MAX, type PlantNode, type PlantView } from '@vivarium/contract';
import { joinPath, nameOf, parentOrNull } from '@vivarium/jute';
import {
  type CachedOutlineNode,
  LISTED_CHILDREN_MAX,
  type NodeCache,
} from '../features/outline/node-cache.ts';
import { RecencyTracker } from '../features/outline/recency.ts';
import { Redrawer } from '../features/outline/redrawer.ts';
import type { StreamHub } from '../stream/hub.ts';
import type { TreeIndex } from '../tree/index/tree-index.ts';
import type { KindSource } from '../tree/node-kind.ts';
import { collectFromTree } from '../tree/walk.ts';
import { chooseChildren } from './plant-choice.ts';

/** Shortest time between two `plant` messages, ms. */
const REDRAW_MS = 250;
const READS_IN_FLIGHT = 16;
/** The message gives priority to this many of the most recently changed znodes, and to their ancestors. */
const LIVELY_MAX = 80;
const DEPTH_MAX = 8;

/**
 * Sends the stream's `plant` message, which the page does not read: up to 140 znodes that changed recently or are near
 * the root. A znode is read again only after it changed, and only while a program subscribes.
 */
export class RecentZnodesPublisher {
  readonly #hub: StreamHub;
  readonly #recency = new RecencyTracker();
  readonly #redrawer: Redrawer<PlantNode[]>;
  #view: PlantView | null = null;

  constructor(hub: StreamHub, index: TreeIndex, kindOf: KindSource) {
    this.#hub = hub;
    this.#redrawer = new Redrawer({
      hub,
      index,
      kindOf,
      recency: this.#recency,
      isSeen: () => hub.isPlantSeen(),
      delayMs: () => REDRAW_MS,
      draw: (nodeCache) => this.#nodes(nodeCache),
      show: (nodes) => {
        this.#view = { nodes, readAtMs: hub.nowMs };
        hub.publish({ kind: 'plant', plant: this.#view });
      },
    });
  }

  /** Call when a program subscribes. Sends the last message at once and schedules an update. */
  refresh(): void {
    if (this.#view !== null) this.#hub.publish({ kind: 'plant', plant: this.#view });
    this.#redrawer.refresh();
  }

  close(): void {
    this.#redrawer.close();
  }

  async #nodes(nodeCache: NodeCache): Promise<PlantNode[]> {
    const alive = this.#alive();
    const visit = async (path: string) => {
      const node = await nodeCache.read(path);
      if (node === null) return null;
      return {
        found: await nodeCache.draw(path, node, this.#recency),
        next: this.#branches(path, node, alive),
      };
    };
    const { found: drawn } = await collectFromTree(visit, READS_IN_FLIGHT, (level, { depth, found }) => {
      // If there is not enough room, recently changed nodes come first.
      level.sort((a, b) => Number(alive.has(b)) - Number(alive.has(a)));
      return depth > DEPTH_MAX ? [] : level.slice(0, PLANT_NODES_MAX - found.length);
    });
    return drawn;
  }

  /** Returns the recently changed nodes and all nodes above them. */
  #alive(): Set<string> {
    const alive = new Set<string>();
    for (const path of this.#recency.newest(LIVELY_MAX))
      for (let at: string | null = path; at !== null && !alive.has(at); at = parentOrNull(at)) alive.add(at);
    return alive;
  }

  #branches(path: string, { stat, names }: CachedOutlineNode, alive: ReadonlySet<string>): string[] {
    if (names === null) return [];
    if (stat.numChildren <= LISTED_CHILDREN_MAX)
      return chooseChildren(path, [...names], this.#recency, alive).map((name) => joinPath(path, name));
    const lively = [...alive].filter((each) => parentOrNull(each) === path).map(nameOf);
    return chooseChildren(path, lively, this.#recency, alive).map((name) => joinPath(path, name));
  }
}
