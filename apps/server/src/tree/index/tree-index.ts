import type { IndexEntry } from './entry.ts';
import { EntryStore, type EntryStoreDeps } from './entry-store.ts';
import { type Demand, type IndexedTree, IndexView } from './view.ts';

/** Time between two spot checks, ms. */
export const SPOT_CHECK_MS = 5_000;
/** Refused znodes in each spot check. ZooKeeper may send no event about them, not even when they are deleted. */
const REFUSED_CHECKS = { user: 100, verdict: 5, background: 5 };
const KINDS = ['own', 'parts'] as const;

export interface TreeIndexDeps extends EntryStoreDeps {
  /** If false, only reads for which a user waits are sent. Default: true. */
  readonly readsInBackground?: boolean;
  /** See `ViewDeps.maxWaitMs`. */
  readonly maxWaitMs?: number;
}

/** A group of znodes that takes its turn in the spot checks. */
interface SpotCheckGroup {
  readonly view: IndexView<unknown>;
  readonly kind: (typeof KINDS)[number];
  /** The number of spot checks in this cycle. A kept iterator would hold on to znodes that the view has released. */
  checked: number;
}

/**
 * Keeps the znodes that the dashboard's features read, once for all of them, and knows how old each is. It has no
 * timer: an event only marks a znode, which is read again when somebody reads a view that has used it.
 */
export class TreeIndex {
  readonly readsInBackground: boolean;
  readonly #deps: TreeIndexDeps;
  readonly #store: EntryStore;
  /** The `idleTtlMs` of each view. */
  readonly #views = new Map<IndexView<unknown>, number>();
  readonly #spotCheckGroups = new Set<SpotCheckGroup>();
  #tendedAtMs: number;

  constructor(deps: TreeIndexDeps) {
    this.readsInBackground = deps.readsInBackground ?? true;
    this.#deps = deps;
    this.#store = new EntryStore(deps);
    this.#tendedAtMs = deps.wallMs();
  }

  /** Whether reads cost the ensemble nothing, as those from the replica. */
  get readsFromMemory(): boolean {
    return this.#deps.readsFromMemory?.() ?? true;
  }

  /** Stays the same object while every change is reported without a gap; null while changes are not reported. */
  get feed(): object | null {
    return this.#deps.feed?.() ?? null;
  }

  /** When a znode was last created or deleted, or changes may last have been missed. */
  get structure(): EntryStore['structure'] {
    return this.#store.structure;
  }

  /** The number of znodes held, and an estimate of their memory. */
  get size(): EntryStore['size'] {
    return this.#store.size;
  }

  /** Creates a view. It releases its znodes when it is closed, or has not been read for `idleTtlMs`. */
  view<T>(
    compute: (tree: IndexedTree) => Promise<T>,
    { idleTtlMs = Number.POSITIVE_INFINITY } = {},
  ): IndexView<T> {
    const view: IndexView<T> = new IndexView(compute, {
      store: this.#store,
      maxWaitMs: this.#deps.maxWaitMs,
      admits: (demand) => this.#admits(demand),
      onClose: () => {
        this.#views.delete(view);
        for (const group of spotCheckGroups) this.#spotCheckGroups.delete(group);
      },
    });
    const spotCheckGroups = KINDS.map((kind) => ({ view, kind, checked: 0 }));
    for (const group of spotCheckGroups) this.#spotCheckGroups.add(group);
    this.#views.set(view, idleTtlMs);
    return view;
  }

  /** Returns a znode's stat as it was last read, however old, without sending a request. */
  lastStat(path: string): Readonly<Pick<IndexEntry, 'stat' | 'readAtMs'>> | undefined {
    return this.#store.peek(path);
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
      for (const [view, idleTtlMs] of this.#views) if (view.idleMs > idleTtlMs) view.reset();
      if (isAdmitted && this.#store.isFollowed && !this.readsFromMemory)
        void this.#spotCheck(nowMs, priority);
    }
    return isAdmitted;
  }

  /**
   * Checks the next znode of the next view, because a change of an ACL sends no event. ACLs are mostly set for whole
   * subtrees, so one such change makes all znodes of the view stale.
   */
  async #spotCheck(nowMs: number, priority: Demand['priority']): Promise<void> {
    // After a failure the entry is due, and the next view that uses it reports the error.
    const check = (entry: IndexEntry) =>
      this.#store.fill(entry, 'stat', 'background', nowMs).catch(() => undefined);
    for (const entry of this.#store.nextRefused(REFUSED_CHECKS[priority])) void check(entry);
    const next = this.#nextToCheck();
    if (next === null) return;
    const { view, entry } = next;
    const before = entry.stat;
    await check(entry);
    if (before === undefined || aclVersionOf(entry.stat) === aclVersionOf(before)) return;
    for (const kind of KINDS) for (const each of view.entries(kind)) this.#store.outdate(each, nowMs, null);
  }

  #nextToCheck(): { view: IndexView<unknown>; entry: IndexEntry } | null {
    for (const group of [...this.#spotCheckGroups]) {
      const { view, kind, checked } = group;
      this.#spotCheckGroups.delete(group);
      this.#spotCheckGroups.add(group);
      const entry = itemAt(view.entries(kind), checked);
      group.checked = entry === undefined ? 0 : checked + 1;
      if (entry !== undefined && entry.revision > 0) return { view, entry };
    }
    return null;
  }
}

function itemAt<T>(items: Iterable<T>, index: number): T | undefined {
  let at = 0;
  for (const item of items) if (at++ === index) return item;
  return undefined;
}

function aclVersionOf(stat: IndexEntry['stat']): number {
  return typeof stat === 'object' ? stat.aversion : stat === 'NOAUTH' ? -1 : 0;
}
