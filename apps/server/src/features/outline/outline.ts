import type { Change, OutlineView, RecipeView } from '@vivarium/contract';
import { CANARY_PATH } from '@vivarium/observe';
import { MINUTE_MS } from '@vivarium/timeline';
import type { StreamHub } from '../../stream/hub.ts';
import type { TreeIndex } from '../../tree/index/tree-index.ts';
import type { KindSource } from '../../tree/node-kind.ts';
import type { NodeCache } from './node-cache.ts';
import { readOutline } from './read-outline.ts';
import { RecencyTracker } from './recency.ts';
import { Redrawer } from './redrawer.ts';
import type { TreeSource } from './tree-source.ts';
import { WriteRates } from './write-rates.ts';

/** Minimum time between two updates of the tree summary (`OutlinePublisher`), ms. */
const REDRAW_MS = 1_000;
/**
 * Update interval while nothing is written, ms. Updates are still needed, because the write counts cover the last
 * minute and so keep falling.
 */
const IDLE_MS = 3_000;

export interface OutlineDeps {
  readonly hub: StreamHub;
  readonly index: TreeIndex;
  readonly kindOf: KindSource;
  /** Returns an object that supplies subtree sizes. Used if the tree is too large to read completely. */
  readonly sizes: (nodeCache: NodeCache) => Promise<TreeSource>;
  /** Receives every change of the stream. */
  readonly onChange?: (change: Change) => void;
  /** Number of znodes that the members report; null if unknown. */
  readonly nodeCount: () => number | null;
  /** Whether the dashboard sees every write, not only writes to znodes that a page shows. */
  readonly areWritesReported: () => boolean;
  /** Whether the path is the root znode of software that the dashboard recognises, such as Kafka. */
  readonly isApplication: (path: string) => boolean;
  readonly recipesBelow: (path: string) => readonly RecipeView[];
  /** Called on each update of the outline, to trigger a search for new recipes and known software such as Kafka. */
  readonly onUpdate: (znodes: number | null) => void;
}

/**
 * Sends browser pages an outline of the znode tree: its main subtrees (called "applications"), with their sizes and
 * write rates. The outline is built only while a page shows it, at most once a second.
 */
export class OutlinePublisher {
  readonly #deps: OutlineDeps;
  readonly #recency = new RecencyTracker();
  readonly #rates = new WriteRates();
  readonly #redrawer: Redrawer<OutlineView>;
  readonly #idle: ReturnType<typeof setInterval>;
  readonly #unfollow: () => void;
  readonly #startedMs: number;
  /** Since when no change was missed. */
  #wholeFromMs: number;
  #drawnAtMs = Number.NEGATIVE_INFINITY;
  #view: OutlineView | null = null;
  #text = '';

  constructor(deps: OutlineDeps) {
    this.#deps = deps;
    this.#redrawer = new Redrawer({
      ...deps,
      recency: this.#recency,
      isSeen: () => deps.hub.isOutlineSeen(),
      delayMs: () => Math.max(0, REDRAW_MS - (performance.now() - this.#drawnAtMs)),
      draw: (nodeCache) => this.#read(nodeCache),
      show: (view) => this.#show(view),
    });
    this.#startedMs = deps.hub.nowMs;
    this.#wholeFromMs = this.#startedMs;
    this.#unfollow = deps.hub.followEach((change, zxid) => {
      deps.onChange?.(change);
      if (change.kind === 'reread') this.#wholeFromMs = deps.hub.nowMs;
      else if (change.kind === 'znode' && change.path !== CANARY_PATH) {
        this.#rates.note(change.path, change.change, deps.hub.nowMs, zxid);
        // The next page must not be told first that the tree is empty.
        if (change.change === 'created' && this.#view?.applications.length === 0) this.forgetValues();
      }
    });
    this.#idle = setInterval(() => this.#redrawer.refresh(), IDLE_MS);
  }

  /** Call when a page starts to show the outline. Sends the last outline immediately, then starts an update. */
  refresh(): void {
    if (this.#view !== null) this.#deps.hub.publish({ kind: 'outline', outline: this.#view });
    // Pages mark an old outline until the next one arrives, so send that one even if nothing has changed.
    if (this.#view !== null && this.#deps.hub.nowMs - this.#view.readAtMs > IDLE_MS) this.#text = '';
    this.#redrawer.refresh();
  }

  /** Call when a page is about to show the outline, which is then read while the browser loads the page's code. */
  prepare(): void {
    this.#redrawer.prepare();
  }

  /** Drops the last outline, which can contain znode data as the names of lock holders and leaders. */
  forgetValues(): void {
    this.#view = null;
    this.#text = '';
  }

  close(): void {
    clearInterval(this.#idle);
    this.#unfollow();
    this.#redrawer.close();
  }

  #show(view: OutlineView): void {
    this.#deps.onUpdate(view.znodes);
    const text = JSON.stringify({ ...view, readAtMs: 0 });
    this.#view = view;
    if (text !== this.#text) this.#deps.hub.publish({ kind: 'outline', outline: view });
    this.#text = text;
  }

  #read(nodeCache: NodeCache): Promise<OutlineView> {
    this.#drawnAtMs = performance.now();
    const { hub, nodeCount, sizes, isApplication, recipesBelow } = this.#deps;
    const hasWrites = this.#deps.areWritesReported();
    return readOutline({
      atMs: hub.nowMs,
      known: nodeCache,
      recency: this.#recency,
      nodeCount: nodeCount(),
      sizes,
      isApplication,
      recipesBelow,
      writes: hasWrites
        ? {
            of: (path) => this.#rates.of(path, hub.nowMs),
            perMinute: (path) => this.#rates.perMinute(path, hub.nowMs, hub.nowMs - this.#startedMs),
            below: (path) => this.#rates.below(path),
            isPartial: hub.nowMs - this.#wholeFromMs < MINUTE_MS,
          }
        : null,
    });
  }
}
