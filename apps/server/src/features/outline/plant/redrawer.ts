import type { Change } from '@vivarium/contract';
import { CANARY_PATH } from '@vivarium/observe';
import type { Hub } from '../../../stream/hub.ts';
import type { KnownNodes } from './known-nodes.ts';
import type { Recency } from './recency.ts';

export interface RedrawerOptions {
  readonly hub: Hub;
  readonly known: KnownNodes;
  readonly recency: Recency;
  /** Whether a page shows the drawing. */
  readonly isSeen: () => boolean;
  /** Returns how long to wait before the next update, ms. */
  readonly delayMs: () => number;
  readonly draw: () => Promise<void>;
}

/** Applies the tree's changes to `known` and `recency`, and then calls `draw`: one call at a time, and only if seen. */
export class Redrawer {
  readonly #options: RedrawerOptions;
  readonly #unfollow: () => void;
  #isDirty = true;
  /** Set from the scheduling of an update until its end. */
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(options: RedrawerOptions) {
    this.#options = options;
    this.#unfollow = options.hub.follow((changes) => {
      if (changes === null) this.#forgetAll();
      else for (const change of changes) this.#apply(change);
      this.#schedule();
    });
  }

  /** Schedules an update even if nothing has changed. */
  refresh(): void {
    this.#isDirty = true;
    this.#schedule();
  }

  close(): void {
    clearTimeout(this.#timer);
    this.#unfollow();
  }

  #apply(change: Change): void {
    if (change.kind === 'reread') this.#forgetAll();
    if (change.kind !== 'znode' || change.change === 'stat' || change.path === CANARY_PATH) return;
    const { hub, known, recency } = this.#options;
    if (change.change === 'deleted') recency.forget(change.path);
    else if (change.change !== 'children') recency.touch(change.path, hub.nowMs);
    known.evict(change);
    this.#isDirty = true;
  }

  #forgetAll(): void {
    this.#options.known.clear();
    this.#isDirty = true;
  }

  #schedule(): void {
    const { known, isSeen, delayMs, draw } = this.#options;
    if (!this.#isDirty || this.#timer !== undefined || !isSeen()) return;
    this.#timer = setTimeout(async () => {
      this.#isDirty = false;
      // If reading fails, for example while disconnected, pages keep the last drawing and show its age. The next change
      // in the tree triggers another update.
      await draw().catch(() => known.clear());
      this.#timer = undefined;
      this.#schedule();
    }, delayMs());
  }
}
