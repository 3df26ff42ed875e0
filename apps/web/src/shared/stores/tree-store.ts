import type { QueryClient } from '@tanstack/react-query';
import type { Change, ChildrenPage, ChildrenQuery, StatView, ZnodeChange } from '@vivarium/contract';
import { fetchPastChildren } from '../api/past.ts';
import { cacheNode, fetchChildLists, fetchChildren, refetchNodes, settledNode } from '../api/tree.ts';
import { compareNames, isWithin, lineageOf, parentOf } from '../path.ts';
import { createStore } from '../store.ts';
import { faultOf } from '../wire/fault.ts';
import { isNewerStat } from '../zxid.ts';
import { changes } from './changes.ts';
import { live } from './live.ts';
import { Session } from './session.ts';
import { type ChildrenOrder, TreeModel } from './tree-model.ts';

/** Query parameters that request each sort order from the server. */
const ORDERS: Readonly<Record<ChildrenOrder, Pick<ChildrenQuery, 'order' | 'descending'>>> = {
  name: {},
  newest: { order: 'ctime', descending: 'true' },
  oldest: { order: 'ctime' },
  changed: { order: 'mtime', descending: 'true' },
};
const OPENED_MAX = 100;
const FLASH_MS = 900;
const STRIKE_MS = 1_200;
/**
 * Highlight duration of a changed row when animations are off, ms. It is longer than `FLASH_MS` because the highlight
 * does not fade.
 */
const STILL_MS = 2_000;
/** Minimum time between two reads of the selected node, ms. */
const REREAD_MS = 100;

/** A change to a znode or one of its children that arrived while the list of children was being fetched. */
type Missed =
  | { readonly kind: 'created' | 'deleted'; readonly path: string }
  | { readonly kind: 'stat'; readonly path: string; readonly stat: StatView | null };

/** A reading of a znode's children from their first page on. */
interface Reload {
  readonly path: string;
  /** Number of children that were listed before. */
  readonly count: number;
  /** The reloads of the same znode that were under way when this one began. */
  readonly earlier: Reload[];
  /** Set once a later reload has been answered. Its own pages are then dropped. */
  isOvertaken: boolean;
}

/** A pending request for children. `missed` holds the changes received meanwhile, which the response may lack. */
interface Load {
  readonly path: string;
  readonly missed: Missed[];
}

/**
 * Client-side store of the znode tree. Loads children when a node is expanded and applies changes from the WebSocket.
 */
export class TreeStore {
  readonly model = new TreeModel();
  readonly session = new Session();
  /** True while the server can sort a large folder only by name, because it has no replica of the tree. */
  readonly unsorted = createStore(false);
  /** Time at which a list of children was last read, by the server's clock. */
  readonly readAtMs = createStore<number | null>(null);
  readonly #queries: QueryClient;
  /** The socket of another store, while this one follows it. */
  #followed: Session | null = null;
  #focus: string | null = null;
  #unsubscribe: (() => void)[] = [];
  #settling: ReturnType<typeof setTimeout> | undefined;
  #isSettlingSoon = false;
  #rereading: ReturnType<typeof setTimeout> | undefined;
  #rereadAtMs = 0;
  /** Incremented by a reset, so that answers to older requests are ignored. */
  #generation = 0;
  readonly #loads = new Set<Load>();
  readonly #reloads = new Set<Reload>();
  /** The znodes that are reloaded because of an event, and whether another event has come since. */
  readonly #isDueAgain = new Map<string, boolean>();
  /** First pages that were requested together. They are used in place of single requests. */
  #lists: Promise<readonly ChildrenPage[]> | null = null;

  /** The past point in time that is shown; null for the live tree. */
  #at: string | null;
  /** The later point in time that the past tree is compared with; null for the present. */
  #later: string | null;

  constructor(queries: QueryClient, at: string | null = null, later: string | null = null) {
    this.#queries = queries;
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

  start(): void {
    this.#subscribe();
    this.session.start();
  }

  /** Like `start`, but shares the socket of another store. Returns a function that stops this store. */
  follow(session: Session): () => void {
    this.#followed = session;
    this.#subscribe();
    this.#look();
    return () => {
      this.#followed = null;
      session.draw([]);
      this.stop();
    };
  }

  #subscribe(): void {
    this.#unsubscribe = [
      changes.on('znode', (change) => this.#change(change)),
      changes.onMissed(() => this.reread()),
    ];
  }

  stop(): void {
    this.session.stop();
    for (const end of this.#unsubscribe) end();
    clearTimeout(this.#settling);
    clearTimeout(this.#rereading);
    this.#rereading = undefined;
  }

  focus(path: string): void {
    this.#focus = path;
    this.#look();
  }

  /** Expands all ancestors of `path`, so that it is visible in the tree. */
  async reveal(path: string): Promise<void> {
    const steps = lineageOf(path);
    await Promise.all(steps.filter((step) => step !== path || path === '/').map((step) => this.open(step)));
    await Promise.all(steps.filter((step) => this.model.isUnlisted(step)).map((step) => this.#pin(step)));
  }

  /** Reads a single row. Paging up to it could take hundreds of requests, and a read for each sibling. */
  async #pin(path: string): Promise<void> {
    try {
      this.model.pin(path, await this.#fetch(path, undefined));
    } catch (error) {
      const { code } = faultOf(error);
      if (code === 'NOAUTH' || code === 'NONODE')
        this.model.pin(path, code === 'NOAUTH' ? { stat: null } : null);
    }
  }

  async open(path: string): Promise<void> {
    // The stream reports no changes in a closed znode, so the children that are known may be outdated.
    const { open = false, names = null } = this.model.node(path) ?? {};
    this.model.open(path);
    this.#look();
    if (this.model.needsPage(path) || (!open && names !== null)) await this.reload(path);
  }

  /** Reads the upper levels of the live tree in one request. `open` uses that reading until `catchUp` is called. */
  readAhead(depth: number): void {
    this.#lists = fetchChildLists(['/'], depth);
  }

  /** Reads the children of all expanded nodes in one request, after a time in which the stream did not report them. */
  async catchUp(): Promise<void> {
    const paths = this.model.openPaths();
    this.#lists = fetchChildLists(paths);
    const reloads = paths.map((path) => this.reload(path));
    this.#lists = null;
    await Promise.all(reloads);
  }

  /** Expands a subtree level by level, up to `OPENED_MAX` folders. Returns false if some stay closed. */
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

  close(path: string): void {
    this.model.close(path);
    this.#look();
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
    await this.#load(path, this.model.lastName(path));
  }

  /** Refetches the children of all expanded nodes and, in the live tree, the node details. */
  reread(): void {
    this.#generation += 1;
    // A request of a lost connection may hang.
    this.#isDueAgain.clear();
    this.#look();
    const focus = this.#focus ?? '/';
    void Promise.all(this.model.openPaths().map((path) => this.reload(path))).then(() => {
      for (const step of lineageOf(focus))
        if (this.model.isOpen(parentOf(step)) && this.model.isUnlisted(step)) void this.#pin(step);
    });
    if (this.#at === null) void refetchNodes(this.#queries);
  }

  /** Refetches all loaded pages of a znode's children. */
  async reload(path: string): Promise<void> {
    const earlier = [...this.#reloads].filter((each) => each.path === path);
    // In an order by time, an earlier reload has already cut the list to its first pages.
    const count = Math.max(this.model.listed(path), ...earlier.map((each) => each.count));
    const reload = { path, count, earlier, isOvertaken: false };
    this.#reloads.add(reload);
    await this.#loadPages(reload);
    this.#reloads.delete(reload);
  }

  /** Waits for the reload of an earlier event. If each overtook the last, none would get beyond its first page. */
  async #reloadInTurn(path: string): Promise<void> {
    const isRunning = this.#isDueAgain.has(path);
    this.#isDueAgain.set(path, true);
    if (isRunning) return;
    const generation = this.#generation;
    while (this.#isDueAgain.get(path) && this.model.isOpen(path)) {
      this.#isDueAgain.set(path, false);
      await this.reload(path);
      if (generation !== this.#generation) return;
    }
    this.#isDueAgain.delete(path);
  }

  async #loadPages(reload: Reload): Promise<void> {
    const { path, count } = reload;
    const end = this.model.lastName(path);
    let page = await this.#load(path, undefined, reload);
    while (page?.more === true && end !== undefined && this.model.isOpen(path)) {
      const last = page.rows.at(-1)?.name;
      const isByName = this.model.order === 'name';
      if (last === undefined || (isByName ? compareNames(last, end) >= 0 : this.model.listed(path) >= count))
        return;
      page = await this.#load(path, last, reload);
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

  /** Fetches a page of children; returns null if the request failed or its response is outdated. */
  async #load(path: string, after: string | undefined, reload?: Reload): Promise<ChildrenPage | null> {
    const generation = this.#generation;
    const load: Load = { path, missed: [] };
    this.#loads.add(load);
    this.model.loading(path);
    try {
      const page = await this.#fetch(path, after);
      if (generation !== this.#generation || reload?.isOvertaken) return null;
      for (const each of reload?.earlier.splice(0) ?? []) each.isOvertaken = true;
      const isSortable = page.readFrom === 'replica' || page.rows.length === page.total;
      if (this.model.order !== 'name' && !isSortable) this.unsorted.set(true);
      this.model.page(page, after, Date.now());
      this.readAtMs.set(page.readAtMs);
      for (const missed of load.missed) {
        if (missed.kind === 'stat') this.model.missedStat(missed.path, missed.stat);
        else this.model[missed.kind](missed.path, Date.now());
      }
      this.#settle();
      return page;
    } catch (error) {
      // A znode that its parent no longer lists must not keep the fault for when it is created again.
      if (generation === this.#generation && !reload?.isOvertaken && this.model.has(path))
        this.model.failed(path, faultOf(error));
      return null;
    } finally {
      this.#loads.delete(load);
    }
  }

  /**
   * Records a change on every in-flight request for children that it affects. The response may predate the change, so
   * the change is applied again once the response has arrived.
   */
  #noteMissed(change: Missed): void {
    const parent = parentOf(change.path);
    for (const { path, missed } of this.#loads)
      if (path === parent || (path === change.path && change.kind === 'stat')) missed.push(change);
  }

  #change(change: Extract<Change, { kind: 'znode' }>): void {
    this.#znode(change.change, change.path);
    if (change.change === 'stat') {
      const { path, stat } = change;
      this.#noteMissed({ kind: 'stat', path, stat });
      this.model.stat(path, stat);
      if (path === this.#focus && stat !== null && change.data !== undefined)
        this.#show(path, stat, change.data);
    }
    this.#settleSoon();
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

  #znode(kind: ZnodeChange, path: string): void {
    const nowMs = Date.now();
    if (kind === 'created' || kind === 'deleted') this.#noteMissed({ kind, path });
    if (kind === 'created') this.model.created(path, nowMs);
    if (kind === 'deleted') this.model.deleted(path, nowMs);
    if (kind === 'changed') this.model.changed(path, nowMs);
    if (kind === 'children' && this.model.isOpen(path)) void this.#reloadInTurn(path);
    // Creating or deleting a child also changes the stat of its parent.
    const isComingOrGoing = kind === 'created' || kind === 'deleted';
    const isFocus = path === this.#focus || (isComingOrGoing && parentOf(path) === this.#focus);
    if (isFocus && kind !== 'stat') this.#rereadFocus();
  }

  /**
   * Writes a data change into the cache of the selected node and cancels the scheduled refetch. If the node was
   * recreated, its ACL changed or the cache is newer, does nothing and lets the refetch run.
   */
  #show(path: string, stat: StatView, data: string): void {
    const now = settledNode(this.#queries, path);
    if (now === undefined) return;
    const isSame = stat.czxid === now.stat.czxid && stat.aversion === now.stat.aversion;
    if (!isSame || isNewerStat(now.stat, stat)) return;
    const readAtMs = Date.now() + live.get().skewMs;
    cacheNode(this.#queries, path, { ...now, data, isNull: false, stat, readAtMs });
    clearTimeout(this.#rereading);
    this.#rereading = undefined;
  }

  /** Refetches the selected node, throttled to once every `REREAD_MS`. */
  #rereadFocus(): void {
    if (this.#rereading !== undefined) return;
    const waitMs = Math.max(0, this.#rereadAtMs + REREAD_MS - performance.now());
    this.#rereading = setTimeout(() => {
      this.#rereading = undefined;
      this.#rereadAtMs = performance.now();
      if (this.#focus !== null) void refetchNodes(this.#queries, this.#focus);
    }, waitMs);
  }

  #look(): void {
    this.#followed?.draw(this.model.openPaths());
    this.session.look({ open: this.model.openPaths(), focus: this.#focus });
  }

  #settle(): void {
    clearTimeout(this.#settling);
    const isStill = matchMedia('(prefers-reduced-motion: reduce)').matches;
    const nowMs = Date.now();
    const next = this.model.settle(nowMs, isStill ? STILL_MS : FLASH_MS, isStill ? STILL_MS : STRIKE_MS);
    if (next !== null) this.#settling = setTimeout(() => this.#settle(), next - nowMs);
  }
}
