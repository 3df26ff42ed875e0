import { inParallel } from '@vivarium/base';
import { ZooKeeperError } from '@vivarium/client';
import type { Match, MatchesBody } from '@vivarium/contract';
import {
  type AccessView,
  type ChildRow,
  type ChildrenPage,
  type NodeView,
  PAGE_ROWS,
  type StatView,
} from '@vivarium/contract';
import type { Stat, Zxid } from '@vivarium/jute';
import { counterOf, indexAfterName, joinPath, sortByName, ZERO_ZXID } from '@vivarium/jute';
import type { TreeObserver } from '@vivarium/observe';
import { apiError, isTransient } from '../base/faults.ts';
import { isKeeperTop } from './client-tree.ts';
import { MASKS_NOTHING, type MaskPredicate, maskedTree } from './masked-tree.ts';
import { type KindSource, kindIn, kindsOf, type NodeKind } from './node-kind.ts';
import {
  type AgedReplica,
  CATCH_UP_MS,
  type ChildrenAsked,
  type LastKnownSource,
  type Replica,
  type ReplicaSource,
} from './replica.ts';
import { replicaTree } from './replica-tree.ts';
import { type MatchMasks, matchesAmong } from './search-matcher.ts';
import { statViewOf } from './stat-view.ts';
import { type DataRead, orNull, orThrow, type TreeReader, unlessMissing } from './tree-reader.ts';

/** Maximum number of sorted child lists that are cached for paging. */
const LISTS_MAX = 8;
/** A stat is under 100 bytes, so the stats of most folders can share one round trip. */
const STATS_IN_FLIGHT = 256;

interface NameList {
  readonly czxid: number;
  readonly pzxid: number;
  readonly names: readonly string[];
  readonly isDescending: boolean;
}

export interface ZnodeReaderDeps {
  /** The tree whose answers count: the ensemble itself, or a past tree. */
  readonly tree: TreeReader;
  readonly replica: ReplicaSource;
  readonly wallMs: () => number;
  /** Not needed for a tree that never changes. */
  readonly observer?: Pick<TreeObserver, 'watching' | 'isConnected' | 'list' | 'watchNode'>;
  readonly lastKnown?: LastKnownSource;
  /** Returns the newest zxid that an answer or an event has carried. */
  readonly seenZxid?: () => Zxid;
  /** Returns the server that answers `tree` at this moment. */
  readonly server?: () => NodeView['server'];
}

/** Reads znodes in the form that the page shows. ZooKeeper has neither paging nor sorting, so both are done here. */
export class ZnodeReader {
  readonly #deps: ZnodeReaderDeps;
  readonly #isMasked: MaskPredicate;
  readonly kindOf: KindSource;
  readonly #lists = new Map<string, NameList>();

  constructor(deps: ZnodeReaderDeps, isMasked = MASKS_NOTHING) {
    this.#deps = { ...deps, tree: maskedTree(deps.tree, isMasked) };
    this.#isMasked = isMasked;
    this.kindOf = kindsOf(deps.replica);
  }

  /** Returns a reader of the same tree that withholds masked values. */
  masked(isMasked: MaskPredicate): ZnodeReader {
    return new ZnodeReader(this.#deps, isMasked);
  }

  /** Returns a node for viewing. While no member answers, returns its last known state, without its ACL. */
  async node(path: string): Promise<NodeView> {
    this.#deps.observer?.watchNode(path);
    const current = this.read(path);
    return this.#orLastKnown(current, async ({ replica, inSyncAtMs }) => {
      const read = orThrow(
        await maskedTree(
          replicaTree(() => replica),
          this.#isMasked,
        ).data(path),
      );
      const content = contentOf(path, read, kindIn(replica, path, read.stat));
      return { ...content, acl: [], aclFault: 'CONNECTIONLOSS', readFrom: 'replica', readAtMs: inSyncAtMs };
    });
  }

  /** Returns a node's current state, for editing. Never falls back to the last known state. */
  async read(path: string): Promise<NodeView> {
    // Ask for the server as soon as the data arrive: the session may move before the other reads are answered.
    const data = this.#deps.tree.data(path).then((read) => [orThrow(read), this.#deps.server?.()] as const);
    const [[read, server], list] = await Promise.all([data, this.#acl(path)]);
    const from = server && ({ readFrom: 'connection', server } as const);
    const made = await this.kindOf(path, read.stat);
    return { ...contentOf(path, read, made), ...list, ...from, readAtMs: this.#deps.wallMs() };
  }

  /** Repeats a search for single znodes. It does not use the replica, which may lack the change that was just reported. */
  matches(body: MatchesBody, masks: MatchMasks): Promise<Match[]> {
    return matchesAmong(this.#deps.tree, body, masks);
  }

  /**
   * Returns the stat and ACL of a znode whose data we may not read, if we may read those.
   * @throws NONODE
   */
  async access(path: string): Promise<AccessView> {
    const [stat, list] = await Promise.all([this.#deps.tree.stat(path), this.#acl(path)]);
    if (stat === 'NONODE') throw apiError(stat);
    return { path, stat: stat === 'NOAUTH' ? null : statViewOf(stat), ...list };
  }

  /** Returns the ACL. If the server refuses it, returns the error code in `aclFault`. */
  async #acl(path: string): Promise<Pick<NodeView, 'acl' | 'aclFault'>> {
    try {
      const { acl } = orThrow(await this.#deps.tree.acl(path));
      return { acl: acl.map(({ scheme, id, perms }) => ({ scheme, id, perms })), aclFault: null };
    } catch (error) {
      // A write would take a lost reply for a hidden ACL, and go ahead without an undo.
      if (error instanceof ZooKeeperError && !isTransient(error))
        return { acl: [], aclFault: error.codeName };
      throw error;
    }
  }

  /**
   * Returns one page of children with their stats, in the order of `compareNames`. If no member answers, returns
   * the last known state.
   *
   * Sorting more than one page by time requires a local replica of the tree. With a replica, a page needs only one
   * small read from the ensemble.
   */
  async children(
    path: string,
    after: string | undefined,
    { order = 'name', isDescending = false }: Partial<Pick<ChildrenAsked, 'order' | 'isDescending'>> = {},
  ): Promise<ChildrenPage> {
    const wanted = { after: after ?? null, limit: PAGE_ROWS, order, isDescending };
    const isReversed = order === 'name' && isDescending;
    const current = this.#fromReplica(path, wanted).then(
      async (page) => page ?? sortedIfWhole(await this.#fromTree(path, after, isReversed), wanted),
    );
    return this.#orLastKnown(current, ({ replica, inSyncAtMs }) =>
      pageOf(path, replica.children(path, wanted), inSyncAtMs),
    );
  }

  /**
   * Returns the replica once it has all that the session has seen, and that the stream may thus have reported. Returns
   * null if there is none, or if it stays behind.
   */
  async currentReplica(): Promise<Replica | null> {
    const replica = this.#deps.replica();
    const seen = this.#deps.seenZxid?.() ?? ZERO_ZXID;
    // The first zxid of an epoch has no transaction.
    return counterOf(seen) === 0 || (await replica?.reaches(seen, CATCH_UP_MS)) ? replica : null;
  }

  async #orLastKnown<T>(current: Promise<T>, from: (replica: AgedReplica) => T | Promise<T>): Promise<T> {
    try {
      return await current;
    } catch (error) {
      const replica = isTransient(error) ? (this.#deps.lastKnown?.() ?? null) : null;
      if (replica === null) throw error;
      try {
        return await from(replica);
      } catch (other) {
        // If reading the local replica fails too, report the original connection error. A NOAUTH or NONODE from the
        // replica could mislead: it has no login, and it may not have the newest nodes.
        throw other instanceof ZooKeeperError ? error : other;
      }
    }
  }

  /**
   * Reads a page of children from the local replica of the tree. Returns null if there is no replica, or if the replica
   * is older than the state that the client connection sees.
   */
  async #fromReplica(path: string, wanted: ChildrenAsked): Promise<ChildrenPage | null> {
    // Without the recursive watch, children must be listed through `TreeObserver`, which sets the one-shot watches.
    if (this.#deps.replica() === null || this.#deps.observer?.watching === 'one-shot') return null;
    // Get the stat from the ensemble first: the result must include our latest writes and respect our permissions.
    const stat = unlessMissing(await this.#deps.tree.stat(path));
    const replica = await this.currentReplica();
    if (stat === null || replica === null) return null;
    try {
      const children = replica.children(path, wanted);
      if (children.stat.pzxid < stat.pzxid || children.stat.czxid !== stat.czxid) return null;
      const page = pageOf(path, children, this.#deps.wallMs());
      // The replica cannot check digest logins, so it omits stats that an ACL protects. Read those from the ensemble.
      const rows = await inParallel(page.rows, STATS_IN_FLIGHT, async (row) =>
        row.stat === null ? this.#row(path, row.name) : row,
      );
      return { ...page, rows };
    } catch (error) {
      // Let the caller read from the ensemble instead. The dashboard may have permissions there that the replica cannot
      // verify.
      if (error instanceof ZooKeeperError) return null;
      throw error;
    }
  }

  async #fromTree(path: string, after: string | undefined, isDescending: boolean): Promise<ChildrenPage> {
    const { observer, wallMs } = this.#deps;
    // Without the recursive watch, list through `TreeObserver`, which sets the one-shot watches. While disconnected, it
    // would wait for a connection, whereas the tree fails at once.
    if (observer?.watching === 'one-shot' && observer.isConnected)
      return this.#fromObserver(observer, path, after, isDescending);
    const { names, stat } = await this.#names(path, isDescending, after !== undefined);
    const from = after === undefined ? 0 : indexAfterName(names, after, isDescending);
    const page = names.slice(from, from + PAGE_ROWS);
    const rows = await inParallel(page, STATS_IN_FLIGHT, (name) => this.#row(path, name));
    return {
      path,
      stat: statViewOf(stat),
      total: names.length,
      rows,
      more: from + page.length < names.length,
      readFrom: 'connection',
      readAtMs: wallMs(),
    };
  }

  async stat(path: string): Promise<StatView | null> {
    const stat = unlessMissing(await this.#deps.tree.stat(path));
    return stat === null ? null : statViewOf(stat);
  }

  async #fromObserver(
    observer: Pick<TreeObserver, 'list'>,
    path: string,
    after: string | undefined,
    isDescending: boolean,
  ): Promise<ChildrenPage> {
    const { stat, total, offset, children } = await observer.list(path, {
      after,
      limit: PAGE_ROWS,
      isDescending,
    });
    // Only the tree reader counts the children of ClickHouse Keeper's system tree.
    const rows = await Promise.all(
      children.map((child) =>
        child.stat !== null && isKeeperTop(joinPath(path, child.name), child.stat)
          ? this.#row(path, child.name)
          : rowOf(child),
      ),
    );
    return {
      path,
      stat: statViewOf({ ...stat, numChildren: total }),
      total,
      rows,
      more: offset + rows.length < total,
      readFrom: 'connection',
      readAtMs: this.#deps.wallMs(),
    };
  }

  async #row(parent: string, name: string): Promise<ChildRow> {
    return rowOf({ name, stat: orNull(await this.#deps.tree.stat(joinPath(parent, name))) });
  }

  /** Returns the sorted child names. Later pages reuse the first page's list while the children are unchanged. */
  async #names(
    path: string,
    isDescending: boolean,
    mayReuse: boolean,
  ): Promise<{ names: readonly string[]; stat: Stat }> {
    const { tree } = this.#deps;
    const cached = this.#lists.get(path);
    if (mayReuse && cached?.isDescending === isDescending) {
      const stat = unlessMissing(await tree.stat(path));
      if (stat !== null && isSame(stat, cached)) return { names: cached.names, stat };
    }
    const { children, stat } = orThrow(await tree.children(path));
    const names = sortByName(children);
    if (isDescending) names.reverse();
    this.#lists.delete(path);
    const oldest = this.#lists.keys().next().value;
    if (this.#lists.size >= LISTS_MAX && oldest !== undefined) this.#lists.delete(oldest);
    if (names.length > PAGE_ROWS)
      this.#lists.set(path, { czxid: stat.czxid, pzxid: stat.pzxid, names, isDescending });
    return { names, stat };
  }
}

function contentOf(path: string, { data, stat, isMasked }: DataRead, { isKnown, owner }: NodeKind) {
  const base64 = Buffer.from(data ?? []).toString('base64');
  return {
    path,
    kindKnown: isKnown,
    data: base64,
    ...(data === null && !isMasked && { isNull: true }),
    stat: statViewOf(stat, owner),
    ...(isMasked && { isMasked }),
  };
}

function pageOf(path: string, children: ReturnType<Replica['children']>, readAtMs: number): ChildrenPage {
  const { stat, total, rows, more } = children;
  return { path, stat: statViewOf(stat), total, rows: rows.map(rowOf), more, readFrom: 'replica', readAtMs };
}

/** Sorts a page by time if it has all children. Those whose stat is unknown come last. */
function sortedIfWhole(page: ChildrenPage, { order, isDescending }: ChildrenAsked): ChildrenPage {
  if (order === 'name' || page.rows.length < page.total) return page;
  const sign = isDescending ? -1 : 1;
  const zxidOf = (stat: StatView): bigint => BigInt(order === 'ctime' ? stat.czxid : stat.mzxid);
  const rows = page.rows.toSorted(({ stat: a }, { stat: b }) =>
    a === null || b === null ? Number(a === null) - Number(b === null) : sign * Number(zxidOf(a) - zxidOf(b)),
  );
  return { ...page, rows };
}

function rowOf({ name, stat }: { readonly name: string; readonly stat: Stat | null }): ChildRow {
  return { name, stat: stat === null ? null : statViewOf(stat) };
}

function isSame(stat: Stat, cached: NameList): boolean {
  // ClickHouse Keeper does not change `pzxid` when a child is deleted.
  return (
    stat.czxid === cached.czxid && stat.pzxid === cached.pzxid && stat.numChildren === cached.names.length
  );
}
