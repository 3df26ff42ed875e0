import type { QueryClient } from '@tanstack/react-query';
import { createStore } from '../../../shared/store.ts';
import { isReadingOff } from '../../../shared/stores/disabled-reason.ts';
import { streamStore } from '../../../shared/stores/stream-store.ts';
import { TreeStore } from '../../../shared/stores/tree-store.ts';
import { DrawnTree } from './drawn-tree.ts';

/** Number of levels below the root that a usual window has room to open. */
const DEPTH = 5;
/** A drawing that has not been shown for this long is begun anew, ms. */
const RETENTION_MS = 600_000;
/** The same for one that was never drawn, ms. */
const AHEAD_MS = 5_000;

const cached = new WeakMap<QueryClient, LiveDrawing>();

/** Whether an earlier visit has left a drawing. */
export const wasDrawn = (queries: QueryClient): boolean => cached.get(queries)?.tree.size !== undefined;

/** The drawing of the live tree. It outlasts the Overview, so that it is there at once when the user returns. */
export class LiveDrawing {
  readonly store: TreeStore;
  readonly tree: DrawnTree;
  /** While the drawing is that of an earlier visit: when it was last current, by the server's clock. */
  readonly asOfMs = createStore<number | null>(null);
  /** By the browser's clock; null while it is shown. */
  #hiddenAtMs: number | null = Date.now();

  private constructor() {
    this.store = new TreeStore();
    this.tree = new DrawnTree(this.store);
    this.store.readAhead(DEPTH);
  }

  /** Returns the kept drawing, or begins to read another. One that cannot be brought up to date is not used. */
  static of(queries: QueryClient): LiveDrawing {
    const existing = cached.get(queries);
    if (existing?.isUsable()) return existing;
    const begun = new LiveDrawing();
    cached.set(queries, begun);
    return begun;
  }

  private isUsable(): boolean {
    if (this.#hiddenAtMs === null) return true;
    // A reading ahead is drawn without its age, so it must be recent.
    const retentionMs = this.asOfMs.get() === null ? AHEAD_MS : RETENTION_MS;
    return Date.now() - this.#hiddenAtMs < retentionMs && !isReadingOff(streamStore.get());
  }

  /** Follows the stream, and reads again what was drawn without it. Returns a function that stops following. */
  show(isPointedAt: () => boolean): () => void {
    const { store, tree } = this;
    this.#hiddenAtMs = null;
    const showDrawn = (): void =>
      store.show(
        tree.drawing.get()?.placed.flatMap(({ branch }) => (branch.kind === 'znode' ? branch.path : [])) ??
          [],
      );
    const unsubscribe = tree.drawing.subscribe(showDrawn);
    store.follow('children');
    showDrawn();
    let isShown = true;
    /** Time of the lists that catching up could not replace. */
    let outdatedAtMs: number | null = null;
    const catchUp = async (): Promise<void> => {
      await tree.firstDrawn;
      const knownAtMs = this.asOfMs.get() ?? store.readAtMs.get();
      if (isShown) await store.catchUp();
      if (this.#hasOutdatedList()) outdatedAtMs = knownAtMs;
      // A failed read must show at once, also under the pointer.
      const hasFailed = store.model.openPaths().some((path) => store.model.node(path)?.fault);
      if (isShown) await tree.refresh(isPointedAt() && !hasFailed);
      if (isShown) this.asOfMs.set(null);
    };
    void catchUp();
    return () => {
      isShown = false;
      unsubscribe();
      store.stop();
      this.#hiddenAtMs = Date.now();
      const current = streamStore.get();
      const wasLive =
        current.link.state === 'live' && !isReadingOff(current) && store.readAtMs.get() !== null;
      const followedUntilMs = wasLive ? Date.now() + current.skewMs : store.readAtMs.get();
      this.asOfMs.set(
        this.asOfMs.get() ?? (this.#hasOutdatedList() ? outdatedAtMs : null) ?? followedUntilMs,
      );
    };
  }

  /** Whether children are drawn that could not be read again. Those of a denied znode are not drawn. */
  #hasOutdatedList(): boolean {
    const { model } = this.store;
    return model.openPaths().some((path) => {
      const node = model.node(path);
      return node?.names && node.fault && node.fault.code !== 'NOAUTH';
    });
  }
}
