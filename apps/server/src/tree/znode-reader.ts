import { type ZooKeeper, ZooKeeperError } from '@vivarium/client';
import {
  type AccessView,
  type ChildRow,
  type ChildrenPage,
  DATA_TOGETHER_MAX,
  type NodeView,
  PAGE_ROWS,
  type StatView,
} from '@vivarium/contract';
import type { Stat } from '@vivarium/jute';
import { joinPath } from '@vivarium/jute';
import type { TreeObserver } from '@vivarium/observe';
import { isPassing, refuse } from '../base/faults.ts';
import { inParallel } from '../base/in-parallel.ts';
import { lastKnownChildren, lastKnownNode } from './last-known.ts';
import { type KindSource, kindsOf, type NodeKind } from './node-kind.ts';
import type { AgedReplica, ChildrenAsked, LastKnownSource, ReplicaSource } from './replica.ts';
import { statViewOf } from './stat-view.ts';
import { LimitedSample } from './tree-sample.ts';

/** Maximum number of sorted child lists that are cached for paging. */
const LISTS_MAX = 8;
const STATS_IN_FLIGHT = 32;

interface NameList {
  readonly czxid: number;
  readonly pzxid: number;
  readonly names: readonly string[];
}

/** A node as the page shows it (`view`), and its kind, such as container or TTL node (`made`). */
export interface NodeRead {
  readonly view: NodeView;
  readonly made: NodeKind;
}

/** The parts of `TreeObserver` that `ZnodeReader` needs. */
export type ListingObserver = Pick<TreeObserver, 'watching' | 'list'>;

/** Reads znodes for the page. ZooKeeper has neither paging nor sorting, so both are done here. */
export class ZnodeReader {
  readonly #client: () => ZooKeeper;
  readonly #observer: ListingObserver;
  readonly #wallMs: () => number;
  readonly #replica: ReplicaSource;
  readonly #lastKnown: LastKnownSource;
  readonly kindOf: KindSource;
  readonly #lists = new Map<string, NameList>();

  /** `client` returns the connected client, or throws CONNECTIONLOSS. */
  constructor(
    client: () => ZooKeeper,
    observer: ListingObserver,
    wallMs: () => number,
    replica: ReplicaSource = () => null,
    lastKnown: LastKnownSource = () => null,
  ) {
    this.#client = client;
    this.#observer = observer;
    this.#wallMs = wallMs;
    this.#replica = replica;
    this.#lastKnown = lastKnown;
    this.kindOf = kindsOf(replica);
  }

  /** Returns a node for viewing. While no member answers, returns its last known state. */
  async node(path: string): Promise<NodeView> {
    const now = this.read(path).then(({ view }) => view);
    return this.#orLastKnown(now, (known) => lastKnownNode(known, path));
  }

  /** Returns a node's current state, for editing. Never falls back to the last known state. */
  async read(path: string): Promise<NodeRead> {
    const [read, list] = await Promise.all([this.#client().getData(path), this.#acl(path)]);
    const made = await this.kindOf(path, read.stat);
    const view: NodeView = {
      path,
      kindKnown: made.isKnown,
      data: Buffer.from(read.data ?? []).toString('base64'),
      stat: statViewOf(read.stat, made.owner),
      ...list,
      readAtMs: this.#wallMs(),
    };
    return { view, made };
  }

  /** Returns the data of many small nodes as base64, from the replica if there is one; see `readDataResult`. */
  async dataOf(paths: readonly string[]): Promise<(string | null)[]> {
    const tree = new LimitedSample(this.#client, this.#replica, paths.length);
    return inParallel(paths, STATS_IN_FLIGHT, async (path) => {
      const node = await tree.node(path);
      if (typeof node === 'string' || node.data === null || node.data.length > DATA_TOGETHER_MAX) return null;
      return Buffer.from(node.data).toString('base64');
    });
  }

  /**
   * Returns the stat and ACL of a znode whose data we may not read, if we may read those.
   * @throws NONODE
   */
  async access(path: string): Promise<AccessView> {
    const [stat, list] = await Promise.all([this.#statIfTold(path), this.#acl(path)]);
    if (stat === null) throw refuse('NONODE');
    return { path, stat: stat === 'refused' ? null : stat, ...list };
  }

  /** Returns the ACL. If the ACL cannot be read, returns the error code in `aclFault`. */
  async #acl(path: string): Promise<Pick<NodeView, 'acl' | 'aclFault'>> {
    try {
      const { acl } = await this.#client().getACL(path);
      return { acl: acl.map(({ scheme, id, perms }) => ({ scheme, id, perms })), aclFault: null };
    } catch (error) {
      if (error instanceof ZooKeeperError) return { acl: [], aclFault: error.codeName };
      throw error;
    }
  }

  /**
   * Returns one page of children with their stats, sorted by name (UTF-16 code units). If no member answers, returns
   * the last known state.
   *
   * Sorting by time requires a local replica of the tree. With a replica, a page needs only one small read from the
   * ensemble.
   */
  async children(
    path: string,
    after: string | undefined,
    { order = 'name', isDescending = false }: Partial<Pick<ChildrenAsked, 'order' | 'isDescending'>> = {},
  ): Promise<ChildrenPage> {
    const wanted = { after: after ?? null, limit: PAGE_ROWS, order, isDescending };
    const now = this.#fromReplica(path, wanted).then((page) => page ?? this.#fromConnection(path, after));
    return this.#orLastKnown(now, (known) => lastKnownChildren(known, path, wanted));
  }

  async #orLastKnown<T>(now: Promise<T>, from: (known: AgedReplica) => T | Promise<T>): Promise<T> {
    try {
      return await now;
    } catch (error) {
      const known = isPassing(error) ? this.#lastKnown() : null;
      if (known === null) throw error;
      try {
        return await from(known);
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
    // Before ZooKeeper 3.6, children must be listed through `TreeObserver`, which sets the one-shot watches.
    if (this.#replica() === null || this.#observer.watching === 'one-shot') return null;
    // Get the stat from the ensemble first: the result must include our latest writes and respect our permissions.
    const known = await this.#client().exists(path);
    const replica = this.#replica();
    if (known === null || replica === null) return null;
    try {
      const { stat, total, rows, more } = replica.children(path, wanted);
      if (stat.pzxid < known.pzxid || stat.czxid !== known.czxid) return null;
      return {
        path,
        stat: statViewOf(stat),
        total,
        // The replica cannot check digest logins, so it omits stats that an ACL protects. Read those stats from the
        // ensemble.
        rows: await inParallel(rows, STATS_IN_FLIGHT, async (row) => {
          if (row.stat !== null) return { name: row.name, stat: statViewOf(row.stat) };
          const told = await this.#statIfTold(joinPath(path, row.name));
          return { name: row.name, stat: told === 'refused' ? null : told };
        }),
        more,
        readFrom: 'replica',
        readAtMs: this.#wallMs(),
      };
    } catch (error) {
      // Let the caller read from the ensemble instead. The dashboard may have permissions there that the replica cannot
      // verify.
      if (error instanceof ZooKeeperError) return null;
      throw error;
    }
  }

  async #fromConnection(path: string, after: string | undefined): Promise<ChildrenPage> {
    const { names, stat } = await this.#names(path, after !== undefined);
    const from = after === undefined ? 0 : firstAfter(names, after);
    const page = names.slice(from, from + PAGE_ROWS);
    const rows =
      this.#observer.watching === 'one-shot' ? await this.#watched(path, from) : await this.#rows(path, page);
    return {
      path,
      stat: statViewOf(stat),
      total: names.length,
      rows,
      more: from + page.length < names.length,
      readFrom: 'connection',
      readAtMs: this.#wallMs(),
    };
  }

  async stat(path: string): Promise<StatView | null> {
    const stat = await this.#client().exists(path);
    return stat === null ? null : statViewOf(stat);
  }

  async #statIfTold(path: string): Promise<StatView | 'refused' | null> {
    try {
      return await this.stat(path);
    } catch (error) {
      if (error instanceof ZooKeeperError && error.codeName === 'NOAUTH') return 'refused';
      throw error;
    }
  }

  async #rows(path: string, names: readonly string[]): Promise<ChildRow[]> {
    const stats = await inParallel(names, STATS_IN_FLIGHT, (name) => this.#statIfTold(joinPath(path, name)));
    return names.map((name, index) => {
      const stat = stats[index] ?? null;
      return { name, stat: stat === 'refused' ? null : stat };
    });
  }

  /** Lists children through `TreeObserver`, which sets the one-shot watches needed before ZooKeeper 3.6. */
  async #watched(path: string, offset: number): Promise<ChildRow[]> {
    const listing = await this.#observer.list(path, { offset, limit: PAGE_ROWS });
    return listing.children.map(({ name, stat }) => ({
      name,
      stat: stat === null ? null : statViewOf(stat),
    }));
  }

  /** Returns the sorted child names. Later pages reuse the first page's list while the children are unchanged. */
  async #names(path: string, mayReuse: boolean): Promise<{ names: readonly string[]; stat: Stat }> {
    const client = this.#client();
    const kept = this.#lists.get(path);
    if (mayReuse && kept !== undefined) {
      const stat = await client.exists(path);
      if (stat !== null && isSame(stat, kept)) return { names: kept.names, stat };
    }
    const { children, stat } = await client.getChildren(path);
    children.sort();
    const names = children;
    this.#lists.delete(path);
    const oldest = this.#lists.keys().next().value;
    if (this.#lists.size >= LISTS_MAX && oldest !== undefined) this.#lists.delete(oldest);
    if (names.length > PAGE_ROWS) this.#lists.set(path, { czxid: stat.czxid, pzxid: stat.pzxid, names });
    return { names, stat };
  }
}

function isSame(stat: Stat, kept: NameList): boolean {
  return stat.czxid === kept.czxid && stat.pzxid === kept.pzxid;
}

/** Returns the index of the first name that sorts after `after`. `after` itself need not be in `names`. */
function firstAfter(names: readonly string[], after: string): number {
  let low = 0;
  let high = names.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((names[middle] ?? '') <= after) low = middle + 1;
    else high = middle;
  }
  return low;
}
