import type { Change } from '@vivarium/contract';
import { CANARY_PATH } from '@vivarium/observe';
import { runDetached } from '../../base/detach.ts';
import type { StreamHub } from '../../stream/hub.ts';
import type { TreeIndex } from '../../tree/index/tree-index.ts';
import type { IndexView } from '../../tree/index/view.ts';
import type { KindSource } from '../../tree/node-kind.ts';
import { NodeCache } from './node-cache.ts';
import type { RecencyTracker } from './recency.ts';

/** A change of an ACL sends no event, so the drawn znodes are checked at this age, ms. */
const MAX_AGE_MS = 60_000;

export interface RedrawerOptions<T> {
  readonly hub: StreamHub;
  readonly index: TreeIndex;
  readonly kindOf: KindSource;
  readonly recency: RecencyTracker;
  /** Whether a page shows the drawing. */
  readonly isSeen: () => boolean;
  /** Returns how long to wait before the next update, ms. */
  readonly delayMs: () => number;
  readonly draw: (nodeCache: NodeCache) => Promise<T>;
  readonly show: (drawing: T) => void;
}

/** Applies the tree's changes to `recency`, and then updates a drawing: one update at a time, and only if seen. */
export class Redrawer<T> {
  readonly #options: RedrawerOptions<T>;
  readonly #drawing: IndexView<T>;
  readonly #unfollow: () => void;
  #isDirty = true;
  /** Set from the scheduling of an update until its end. */
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(options: RedrawerOptions<T>) {
    const { index, kindOf, draw } = options;
    this.#options = options;
    this.#drawing = index.view((tree) => draw(new NodeCache(tree, kindOf)), { idleTtlMs: MAX_AGE_MS });
    this.#unfollow = options.hub.follow((changes, isRenewed) => {
      if (isRenewed) this.#isDirty = true;
      for (const change of changes) this.#apply(change);
      this.#schedule();
    });
  }

  /** Schedules an update even if nothing has changed. */
  refresh(): void {
    this.#isDirty = true;
    this.#schedule();
  }

  /** Updates the drawing once, although no page may show it yet. */
  prepare(): void {
    this.#timer ??= setTimeout(() => runDetached(this.#update()), this.#options.delayMs());
  }

  close(): void {
    clearTimeout(this.#timer);
    this.#unfollow();
  }

  #apply(change: Change): void {
    if (change.kind === 'reread') this.#isDirty = true;
    if (change.kind !== 'znode' || change.change === 'stat' || change.path === CANARY_PATH) return;
    const { hub, recency } = this.#options;
    if (change.change === 'deleted') recency.forget(change.path);
    else if (change.change !== 'children') recency.touch(change.path, hub.nowMs);
    this.#isDirty = true;
  }

  #schedule(): void {
    if (this.#isDirty && this.#timer === undefined && this.#options.isSeen()) this.prepare();
  }

  async #update(): Promise<void> {
    try {
      this.#isDirty = false;
      this.#drawing.invalidate();
      const result = await this.#drawing.read({ priority: 'user', maxAgeMs: MAX_AGE_MS });
      // If reading fails, for example while disconnected, pages keep the last drawing and show its age. The next change
      // in the tree triggers another update.
      if ('value' in result && !('error' in result)) this.#options.show(result.value);
    } finally {
      this.#timer = undefined;
      this.#schedule();
    }
  }
}
