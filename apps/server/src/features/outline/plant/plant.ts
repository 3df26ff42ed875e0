import { type Change, PLANT_NODES_MAX, type PlantNode, type PlantView } from '@vivarium/contract';
import { joinPath, nameOf, parentOrNull } from '@vivarium/jute';
import { CANARY_PATH } from '@vivarium/observe';
import type { Hub } from '../../../stream/hub.ts';
import type { KindSource } from '../../../tree/node-kind.ts';
import type { TreeReader } from '../../../tree/tree-reader.ts';
import { collect } from '../../../tree/walk.ts';
import { chooseChildren } from './choose.ts';
import { type Known, KnownNodes, LISTED_CHILDREN_MAX } from './known-nodes.ts';
import { Recency } from './recency.ts';

/** Shortest time between two updates of the tree drawing, ms. */
const REDRAW_MS = 250;
const READS_IN_FLIGHT = 16;
/** The drawing gives priority to this many of the most recently changed znodes, and to their ancestors. */
const LIVELY_MAX = 80;
const DEPTH_MAX = 8;

/**
 * Selects up to 140 znodes for the tree drawing (the "plant") in the background of the Overview: those that changed
 * recently or are near the root. A znode is read again only after it changed, and only while a page shows the Overview.
 */
export class Plant {
  readonly #hub: Hub;
  readonly #recency = new Recency();
  readonly #unfollow: () => void;
  readonly #known: KnownNodes;
  #isDirty = true;
  #isGrowing = false;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #view: PlantView | null = null;

  constructor(hub: Hub, tree: TreeReader, kindOf: KindSource) {
    this.#hub = hub;
    this.#known = new KnownNodes(tree, kindOf);
    this.#unfollow = hub.follow((changes) => this.#follow(changes));
  }

  /** Call when a page starts to show the tree drawing. Sends the last drawing at once and schedules an update. */
  refresh(): void {
    if (this.#view !== null) this.#hub.publish({ kind: 'plant', plant: this.#view });
    this.#isDirty = true;
    this.#schedule();
  }

  close(): void {
    clearTimeout(this.#timer);
    this.#unfollow();
  }

  #follow(changes: readonly Change[] | null): void {
    if (changes === null) this.#forgetAll();
    else for (const change of changes) this.#onChange(change);
    this.#schedule();
  }

  #onChange(change: Change): void {
    if (change.kind === 'reread') this.#forgetAll();
    if (change.kind !== 'znode' || change.change === 'stat' || change.path === CANARY_PATH) return;
    const { path } = change;
    if (change.change === 'deleted') this.#recency.forget(path);
    else if (change.change !== 'children') this.#recency.touch(path, this.#hub.nowMs);
    this.#known.evict(change);
    this.#isDirty = true;
  }

  #forgetAll(): void {
    this.#known.clear();
    this.#isDirty = true;
  }

  #schedule(): void {
    if (!this.#isDirty || this.#isGrowing || this.#timer !== undefined || !this.#hub.isPlantSeen()) return;
    this.#timer = setTimeout(() => {
      this.#timer = undefined;
      void this.#grow();
    }, REDRAW_MS);
  }

  async #grow(): Promise<void> {
    this.#isGrowing = true;
    this.#isDirty = false;
    try {
      const nodes = await this.#nodes();
      this.#view = { nodes, readAtMs: this.#hub.nowMs };
      this.#hub.publish({ kind: 'plant', plant: this.#view });
    } catch {
      // If reading the znodes fails, for example while disconnected, pages keep the last drawing and show its age. The
      // next change in the tree triggers another update.
      this.#known.clear();
    } finally {
      this.#isGrowing = false;
      this.#schedule();
    }
  }

  async #nodes(): Promise<PlantNode[]> {
    const alive = this.#alive();
    const visit = async (path: string) => {
      const node = await this.#known.read(path);
      return (
        node && {
          found: this.#known.draw(path, node, this.#recency),
          next: this.#branches(path, node, alive),
        }
      );
    };
    const { found: drawn } = await collect(visit, READS_IN_FLIGHT, (level, { depth, found }) => {
      // If there is not enough room, recently changed nodes come first.
      level.sort((a, b) => Number(alive.has(b)) - Number(alive.has(a)));
      return depth > DEPTH_MAX ? [] : level.slice(0, PLANT_NODES_MAX - found.length);
    });
    this.#known.keepOnly(new Set(drawn.map(({ path }) => path)));
    return drawn;
  }

  /** Returns the recently changed nodes and all nodes above them. */
  #alive(): Set<string> {
    const alive = new Set<string>();
    for (const path of this.#recency.newest(LIVELY_MAX))
      for (let at: string | null = path; at !== null && !alive.has(at); at = parentOrNull(at)) alive.add(at);
    return alive;
  }

  #branches(path: string, { stat, names }: Known, alive: ReadonlySet<string>): string[] {
    if (names === null) return [];
    if (stat.numChildren <= LISTED_CHILDREN_MAX)
      return chooseChildren(path, [...names], this.#recency, alive).map((name) => joinPath(path, name));
    const lively = [...alive].filter((each) => parentOrNull(each) === path).map(nameOf);
    return chooseChildren(path, lively, this.#recency, alive).map((name) => joinPath(path, name));
  }
}
