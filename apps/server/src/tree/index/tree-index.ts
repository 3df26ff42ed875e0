import type { Entry } from './entry.ts';
import { EntryStore, type EntryStoreDeps } from './entry-store.ts';
import type { Known } from './known.ts';
import { type Demand, type IndexedTree, View } from './view.ts';

/** Time between two spot checks, ms. */
export const SPOT_CHECK_MS = 5_000;

export interface TreeIndexDeps extends EntryStoreDeps {
  /** Whether `tree` reads from memory at present. Default: true. */
  readonly isFree?: () => boolean;
  /** If false, only reads for which a user waits are sent. Default: true. */
  readonly readsInBackground?: boolean;
  /** See `ViewDeps.patienceMs`. */
  readonly patienceMs?: number;
}

interface Opened {
  readonly keptMs: number;
  /** The znodes that have not had a spot check in this cycle. */
  unchecked: Iterator<Entry, undefined>;
}

/**
 * Keeps the znodes that the dashboard's features read, once for all of them, and knows how old each is. It has no
 * timer: an event only marks a znode, which is read again when somebody reads a view that has used it.
 */
export class TreeIndex {
  readonly readsInBackground: boolean;
  readonly #deps: TreeIndexDeps;
  readonly #store: EntryStore;
  /** In the order of their next spot checks. */
  readonly #views = new Map<View<unknown>, Opened>();
  #tendedAtMs: number;

  constructor(deps: TreeIndexDeps) {
    this.readsInBackground = deps.readsInBackground ?? true;
    this.#deps = deps;
    this.#store = new EntryStore(deps);
    this.#tendedAtMs = deps.wallMs();
  }

  /** Whether reads cost the ensemble nothing, as those from the replica. */
  get isFree(): boolean {
    return this.#deps.isFree?.() ?? true;
  }

  /** The number of znodes held, and an estimate of their memory. */
  get size(): EntryStore['size'] {
    return this.#store.size;
  }

  /** Creates a view. It releases its znodes when it is closed, or has not been read for `keptMs`. */
  view<T>(compute: (tree: IndexedTree) => Promise<T>, { keptMs = Number.POSITIVE_INFINITY } = {}): View<T> {
    const view: View<T> = new View(compute, {
      store: this.#store,
      patienceMs: this.#deps.patienceMs,
      admits: (demand) => this.#admits(demand),
      onClose: () => this.#views.delete(view),
    });
    this.#views.set(view, { keptMs, unchecked: view.entries() });
    return view;
  }

  /** Computes one result. It uses the znodes that views hold, and keeps no others. */
  async once<T>(compute: (tree: IndexedTree) => Promise<T>, demand: Demand): Promise<Known<T>> {
    const view = this.view(compute);
    try {
      return await view.read(demand);
    } finally {
      view.close();
    }
  }

  changed(path: string, isCreatedOrDeleted: boolean): void {
    this.#store.changed(path, isCreatedOrDeleted);
  }

  /** Drops all znodes and results. Call it when the masks have changed. */
  forgetValues(): void {
    for (const view of this.#views.keys()) view.reset();
  }

  close(): void {
    for (const view of this.#views.keys()) view.close();
  }

  #admits({ priority }: Demand): boolean {
    const isAdmitted = this.readsInBackground || priority === 'user';
    const nowMs = this.#deps.wallMs();
    if (Math.abs(nowMs - this.#tendedAtMs) >= SPOT_CHECK_MS) {
      this.#tendedAtMs = nowMs;
      for (const [view, { keptMs }] of this.#views) if (view.idleMs > keptMs) view.reset();
      if (isAdmitted && this.#store.isFollowed && !this.isFree) void this.#spotCheck(nowMs);
    }
    return isAdmitted;
  }

  /**
   * Checks the next znode of the next view, because a change of an ACL sends no event. ACLs are mostly set for whole
   * subtrees, so one such change makes all znodes of the view stale.
   */
  async #spotCheck(nowMs: number): Promise<void> {
    const next = this.#nextToCheck();
    if (next === null) return;
    const { view, entry } = next;
    const before = entry.stat;
    // After a failure the entry is due, and the next view that uses it reports the error.
    await this.#store.fill(entry, 'stat', 'background', nowMs).catch(() => undefined);
    if (before === undefined || aclVersionOf(entry.stat) === aclVersionOf(before)) return;
    for (const each of view.entries()) this.#store.outdate(each, nowMs, null);
  }

  #nextToCheck(): { view: View<unknown>; entry: Entry } | null {
    for (const [view, opened] of [...this.#views]) {
      this.#views.delete(view);
      this.#views.set(view, opened);
      const entry = opened.unchecked.next().value;
      if (entry === undefined) opened.unchecked = view.entries();
      else if (entry.revision > 0) return { view, entry };
    }
    return null;
  }
}

function aclVersionOf(stat: Entry['stat']): number {
  return typeof stat === 'object' ? stat.aversion : stat === 'NOAUTH' ? -1 : 0;
}
