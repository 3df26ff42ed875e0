// The browser's copy of the expanded part of the znode tree. Lists of children arrive over HTTP, while changes arrive
// over the WebSocket, and either can overtake the other. This store requests the lists, subscribes to their changes,
// and applies both to a `TreeModel`. It can also show the tree at a past time.
//
// - A list holds the children of one parent znode, and is loaded in pages.
// - A list is current while the stream reports its changes. A list that is no longer current is read again when it
//   comes back into view.
// - A pinned row is a child that is loaded on its own, because it is beyond the pages that have been loaded.
//
// For example, the user expands /app, and a client creates /app/new before the response arrives. The response may lack
// that child, so the store records the change on the pending request and applies it again after the response.

import type { ChildrenPage, ChildrenQuery } from '@vivarium/contract';
import { fetchPastChildren } from '../api/past.ts';
import { fetchChildLists, fetchChildren } from '../api/tree.ts';
import { faultOf } from '../http/fault.ts';
import { compareNames, isWithin, parentOf, pathsFromRoot } from '../path.ts';
import { createStore } from '../store.ts';
import { statOf } from './loaded-node.ts';
import { StreamSession } from './session.ts';
import { type ChildrenOrder, TreeModel } from './tree-model.ts';
import { type ZnodeChangeMessage, ZnodeView } from './znode-view.ts';
import { ZnodeStore, znodes } from './znodes.ts';

/** Query parameters that request each sort order from the server. */
const ORDERS: Readonly<Record<ChildrenOrder, Pick<ChildrenQuery, 'order' | 'descending'>>> = {
  name: {},
  newest: { order: 'ctime', descending: 'true' },
  oldest: { order: 'ctime' },
  changed: { order: 'mtime', descending: 'true' },
};
const OPENED_MAX = 100;
/** Number of child lists of the last visit that are read before they are known to be in view. */
const REOPENED_MAX = 8;
const FLASH_MS = 900;
const STRIKE_MS = 1_200;
/**
 * Highlight duration of a changed row when animations are off, ms. It is longer than `FLASH_MS` because the highlight
 * does not fade.
 */
const STILL_MS = 2_000;
/** Number of child lists that stay current while out of view, so that scrolling back to them needs no request. */
const RETAINED_LISTS_MAX = 100;
/** Delay before the rows in view are followed, so that fast scrolling does not read every list that it passes, ms. */
const SHOW_MS = 80;

/** A change to a znode or one of its children that arrived while the list of children was being fetched. */
interface MissedChange {
  readonly kind: 'created' | 'deleted' | 'children';
  readonly path: string;
}

/** A pending request for children. `missed` holds the changes received meanwhile, which the response may lack. */
interface Load {
  readonly path: string;
  readonly missed: MissedChange[];
}

/** Loads the children of expanded znodes and keeps them up to date. */
export class TreeStore {
  readonly model: TreeModel;
  readonly session = new StreamSession();
  /** True while the server can sort a long child list only by name, because it has no replica of the tree. */
  readonly unsorted = createStore(false);
  /** Time at which a list of children was last read, by the server's clock. */
  readonly readAtMs = createStore<number | null>(null);
  /** Counts how often a znode was expanded or collapsed. */
  readonly toggles = createStore(0);
  readonly #view = new ZnodeView(() => ({
    onChange: (change) => this.#change(change),
    onMissed: () => this.#missed(),
    read: (path, signal) => this.#loadPages(path, signal),
  }));
  /** What the stream is asked for: nothing, the rows in view, or all children of the expanded znodes. */
  #follows: 'nothing' | 'rows' | 'children' = 'nothing';
  #inView: readonly string[] = [];
  /** The expanded znodes whose names are current or being read, most recently shown first. */
  #current: ReadonlySet<string> = new Set();
  #showing: ReturnType<typeof setTimeout> | undefined;
  #revealed = '/';
  #settling: ReturnType<typeof setTimeout> | undefined;
  #isSettlingSoon = false;
  /** Aborted when everything is reloaded, to discard the additional pages that are still in flight. */
  #paging = new AbortController();
  readonly #loads = new Set<Load>();
  /** First pages that were requested together. They are used in place of single requests. */
  #lists: Promise<readonly ChildrenPage[]> | null = null;
  #listsRequestedAt = 0;
  #unsubscribe: (() => void) | undefined;

  /** The past point in time that is shown; null for the live tree. */
  #at: string | null;
  /** The later point in time that the past tree is compared with; null for the present. */
  #later: string | null;

  constructor(at: string | null = null, later: string | null = null) {
    this.model = new TreeModel(at === null ? znodes : new ZnodeStore());
    this.#at = at;
    this.#later = later;
  }

  /** Shows the tree as it was at `at`, compared with its state at `later`. Expanded nodes stay expanded. */
  travel(at: string, later: string | null): void {
    if (at === this.#at && later === this.#later) return;
    this.#at = at;
    this.#later = later;
    this.reread();
  }

  /** Keeps the tree current until `stop` is called. */
  follow(what: 'rows' | 'children'): void {
    this.#follows = what;
    this.#unsubscribe?.();
    this.#unsubscribe = znodes.subscribe((paths) => this.model.refresh(paths));
    this.model.refresh();
    this.#settle();
    this.#updateSubscription();
  }

  stop(): void {
    this.#follows = 'nothing';
    this.#current = new Set();
    this.#view.hide();
    this.#unsubscribe?.();
    clearTimeout(this.#settling);
  }

  /** Sets the znodes that are in view. Their child lists are read again unless they have stayed current. */
  show(paths: readonly string[]): void {
    if (paths.join('\n') === this.#inView.join('\n')) return;
    this.#inView = paths;
    this.#showing ??= setTimeout(() => {
      this.#showing = undefined;
      this.#updateSubscription();
    }, SHOW_MS);
  }

  /** Expands all ancestors of `path`, so that it is visible in the tree. */
  async reveal(path: string): Promise<void> {
    this.#revealed = path;
    const steps = pathsFromRoot(path);
    await Promise.all(steps.filter((step) => step !== path || path === '/').map((step) => this.open(step)));
    await Promise.all(steps.filter((step) => this.model.isUnlisted(step)).map((step) => this.#pin(step)));
  }

  /** Reads a single row. Paging up to it could take hundreds of requests, and a read for each sibling. */
  async #pin(path: string): Promise<void> {
    const requestedAt = this.#requestClock();
    try {
      this.model.pin(path, await this.#fetch(path, undefined), requestedAt);
    } catch (error) {
      const { code } = faultOf(error);
      if (code === 'NOAUTH' || code === 'NONODE')
        this.model.pin(path, code === 'NOAUTH' ? { stat: null } : null, requestedAt);
    }
  }

  /**
   * Returns the znode store's clock for a `#fetch` that starts now; Infinity for a past tree, which no change can
   * outdate.
   */
  #requestClock(): number {
    if (this.#at !== null) return Infinity;
    return this.#lists === null ? znodes.clock : this.#listsRequestedAt;
  }

  async open(path: string): Promise<void> {
    const wasOpen = this.model.isOpen(path);
    const isCurrent = wasOpen && this.#current.has(path);
    this.model.open(path);
    if (!wasOpen) this.toggles.set(this.toggles.get() + 1);
    this.#current = new Set([path, ...this.#current]);
    this.#updateSubscription();
    if (!isCurrent || this.model.needsPage(path)) await this.reload(path);
  }

  /** Expands the znodes of the last visit. Reads the first few at once, because each level would take a round trip. */
  reopen(paths: readonly string[]): void {
    for (const path of paths) this.model.open(path);
    const unread = paths
      .filter(
        (path) => !this.#current.has(path) && pathsFromRoot(path).every((step) => this.model.isOpen(step)),
      )
      .slice(0, REOPENED_MAX);
    this.#current = new Set([...this.#current, ...unread]);
    this.#updateSubscription();
    this.#reloadAll(unread);
  }

  /** Reads the upper levels of the live tree in one request. `open` uses that reading until `catchUp` is called. */
  readAhead(depth: number): void {
    this.#listsRequestedAt = znodes.clock;
    this.#lists = fetchChildLists(['/'], depth);
  }

  /** Reads the children of expanded nodes in one request, after a time in which the stream did not report them. */
  async catchUp(paths = this.model.openPaths()): Promise<void> {
    this.#listsRequestedAt = znodes.clock;
    this.#lists = fetchChildLists(paths);
    const reloads = paths.map((path) => this.reload(path));
    this.#lists = null;
    await Promise.all(reloads);
  }

  /** Expands a subtree level by level, up to `OPENED_MAX` parent znodes. Returns false if some stay closed. */
  async openAll(top: string): Promise<boolean> {
    const opened = new Set([top]);
    await this.open(top);
    for (;;) {
      const closed = this.model.rows().flatMap((row) => {
        const isClosed = row.kind === 'node' && !row.open && (row.stat?.numChildren ?? 0) > 0;
        return isClosed && isWithin(row.path, top) && !opened.has(row.path) ? row.path : [];
      });
      const next = closed.slice(0, OPENED_MAX - opened.size);
      if (next.length === 0) return closed.length === 0;
      for (const path of next) opened.add(path);
      await Promise.all(next.map((path) => this.open(path)));
    }
  }

  close(...paths: readonly string[]): void {
    for (const path of paths) this.model.close(path);
    this.toggles.set(this.toggles.get() + 1);
    this.#updateSubscription();
  }

  /**
   * Refetches the children of all expanded nodes, sorted by `order`. If the server cannot sort that way, they stay
   * sorted by name and `unsorted` is set.
   */
  sort(order: ChildrenOrder): void {
    if (order === this.model.order) return;
    this.model.setOrder(order);
    this.unsorted.set(false);
    this.reread();
  }

  async more(path: string): Promise<void> {
    // The model shows a failure.
    await this.#load(path, this.model.lastName(path), this.#paging.signal).catch(() => null);
  }

  /** Reloads the children of the expanded znodes. Those out of view are reloaded when they come back into view. */
  reread(): void {
    this.#view.restart();
  }

  /** Reads the loaded pages of an expanded znode's children again. */
  reload(path: string): Promise<void> {
    return this.#view.reload(path);
  }

  #missed(): void {
    this.#paging.abort();
    this.#paging = new AbortController();
    const shown = [...this.#inView, parentOf(this.#revealed)].flatMap(pathsFromRoot);
    this.#current = new Set(this.#follows === 'rows' ? shown : this.model.openPaths());
    this.#updateSubscription();
    void Promise.all([...this.#current].map((path) => this.reload(path))).then(() => {
      for (const step of pathsFromRoot(this.#revealed))
        if (this.model.isOpen(parentOf(step)) && this.model.isUnlisted(step)) void this.#pin(step);
    });
  }

  async #loadPages(path: string, signal: AbortSignal): Promise<void> {
    if (!this.model.isOpen(path)) return;
    const [end, count] = [this.model.lastName(path), this.model.listed(path)];
    let page = await this.#load(path, undefined, signal);
    while (page?.more === true && end !== undefined && this.model.isOpen(path)) {
      const last = page.rows.at(-1)?.name;
      const isByName = this.model.order === 'name';
      if (last === undefined || (isByName ? compareNames(last, end) >= 0 : this.model.listed(path) >= count))
        return;
      page = await this.#load(path, last, signal);
    }
  }

  async #fetch(path: string, after: string | undefined): Promise<ChildrenPage> {
    if (this.#lists !== null && after === undefined && this.model.order === 'name') {
      const page = (await this.#lists).find((each) => each.path === path);
      if (page !== undefined) return page;
    }
    return this.#at === null
      ? fetchChildren({ path, after, ...ORDERS[this.model.order] })
      : fetchPastChildren(this.#at, this.#later, path, after);
  }

  /** Fetches a page of children; returns null if `signal` has aborted meanwhile. @throws ApiFault */
  async #load(path: string, after: string | undefined, signal: AbortSignal): Promise<ChildrenPage | null> {
    const load: Load = { path, missed: [] };
    this.#loads.add(load);
    this.model.loading(path);
    const requestedAt = this.#requestClock();
    try {
      const page = await this.#fetch(path, after);
      if (signal.aborted) return null;
      const isSortable = page.readFrom === 'replica' || page.rows.length === page.total;
      if (this.model.order !== 'name' && !isSortable) this.unsorted.set(true);
      this.model.page(page, after, Date.now(), requestedAt);
      this.readAtMs.set(page.readAtMs);
      for (const missed of load.missed) {
        if (missed.kind === 'children') void this.reload(path);
        else this.model[missed.kind](missed.path, Date.now());
      }
      this.#settle();
      return page;
    } catch (error) {
      // Do not store the error for a znode that is no longer listed, or it would reappear if the znode is created
      // again.
      if (!signal.aborted && this.model.has(path)) this.model.failed(path, faultOf(error));
      throw error;
    } finally {
      this.#loads.delete(load);
    }
  }

  /**
   * Records a change on every in-flight request for children that it affects. The response may predate the change, so
   * the change is applied again once the response has arrived.
   */
  #noteMissed(change: MissedChange): void {
    const parent = change.kind === 'children' ? change.path : parentOf(change.path);
    for (const { path, missed } of this.#loads) if (path === parent) missed.push(change);
  }

  #change(change: ZnodeChangeMessage): void {
    const { change: kind, path } = change;
    if (kind === 'stat') this.#stat(change);
    else {
      if (kind !== 'changed') this.#noteMissed({ kind, path });
      if (kind !== 'children') this.model[kind](path, Date.now());
      if ((kind === 'children' || kind === 'created') && this.#current.has(path)) void this.reload(path);
    }
    this.#settleSoon();
  }

  /** Reads a list again if a stat shows a change for which no event has come. */
  #stat(change: ZnodeChangeMessage): void {
    const { path, stat, isCheck } = change;
    const isDenied = change.isDenied === true && stat === null;
    const node = this.model.node(path);
    if (node === undefined) return;
    const isAccessChanged = isDenied
      ? node.fault?.code !== 'NOAUTH'
      : node.fault !== null && stat?.aversion !== node.faultAversion;
    const isMiscounted = isCheck && stat !== null && this.model.isMiscounted(path, stat);
    if (node.open && (isAccessChanged || isMiscounted)) void this.reload(path);
    if (!isDenied && stat === null && node.mark !== 'deleted' && statOf(node) !== null)
      void (this.model.isUnlisted(path) ? this.#pin(path) : this.reload(parentOf(path)));
  }

  /** Schedules the cleanup of row highlights in a microtask, so that it runs once per WebSocket message. */
  #settleSoon(): void {
    if (this.#isSettlingSoon) return;
    this.#isSettlingSoon = true;
    queueMicrotask(() => {
      this.#isSettlingSoon = false;
      this.#settle();
    });
  }

  #updateSubscription(): void {
    if (this.#follows === 'nothing') return;
    const isOpen = (path: string): boolean => this.model.isOpen(path);
    const stats = [...new Set(this.#inView.flatMap(pathsFromRoot))];
    const shown = stats.filter(isOpen);
    if (this.#follows === 'children') {
      this.#current = new Set([...shown, ...this.model.openPaths()]);
      this.#view.show({ stats, open: [...this.#current] });
      return;
    }
    const returned = shown.filter((path) => !this.#current.has(path));
    const retained = [...this.#current].filter(isOpen).slice(0, RETAINED_LISTS_MAX);
    this.#current = new Set([...shown, ...retained]);
    this.#view.show({ stats, lists: [...this.#current] });
    this.#reloadAll(returned);
  }

  #reloadAll(paths: string[]): void {
    if (paths.length > 1 && this.model.order === 'name') void this.catchUp(paths);
    else for (const path of paths) void this.reload(path);
  }

  #settle(): void {
    clearTimeout(this.#settling);
    const isStill = matchMedia('(prefers-reduced-motion: reduce)').matches;
    const nowMs = Date.now();
    const next = this.model.settle(nowMs, isStill ? STILL_MS : FLASH_MS, isStill ? STILL_MS : STRIKE_MS);
    if (next !== null) this.#settling = setTimeout(() => this.#settle(), next - nowMs);
  }
}
