// Several features read the same znodes repeatedly. This cache shares those reads, and reads a znode again only when it
// may have changed. It also keeps the tree index within its memory limit.
//
// - An entry is the cached state of one znode. Its facets (stat, value, child names and ACL) are read on demand.
// - A user of an entry is a computation that has read it, not a person. The entry is dropped with its last user.
// - A view is a cached function of the tree. It can be split into parts, such as one for each Dubbo service.
// - A sweep reads all parts of a view: at the start, after watch events were lost, or as a periodic poll.
// - The feed is the stream of watch events. While it works, the tree is "followed"; otherwise views must poll.
// - A refusal is a NOAUTH response. It is cached too.
// - An entry is masked if the configuration hides its znode's value (see `maskedTree`). The cache then stores the
//   marker `'masked'` instead of the value.
//
// For example, two views read the value of /config, which costs one entry. When a client sets that value, `changed`
// marks the entry and both views as stale. The first view to call `fill` reads the znode again, and the second one gets
// the new value from the cache.

import { parentOf } from '@vivarium/jute';
import type { TreeReader } from '../tree-reader.ts';
import { type EntryUser, type Facet, IndexEntry, isList } from './entry.ts';
import { type Priority, type Read, ReadQueue, type ReadQueueDeps } from './read-queue.ts';
import { ReplySizes } from './reply-sizes.ts';
import { SMALL_BYTES, ValueSizes } from './value-sizes.ts';

const MEMORY_BYTES_MAX = 256 * 1024 * 1024;
/** No new part is read once this fraction of the memory limit is in use. */
const PARTS_SHARE = 0.8;
/** Sweeps may fill this fraction of the limit. The rest is reserved for other reads, such as those of a changed part. */
const SWEEPS_SHARE = 0.9;
/** Setting the clock back by more than this invalidates the cache, ms. A smaller step only delays a poll. */
const CLOCK_STEP_MS = 5_000;

export interface EntryStoreDeps extends ReadQueueDeps {
  readonly wallMs: () => number;
  /**
   * Returns a token for the current uninterrupted stream of watch events. A new token means that events may have been
   * lost, and null means that none are being delivered. Omit it if events are never lost.
   */
  readonly feed?: () => object | null;
  /** Returns a token for the current connection. A new connection may have different permissions and bandwidth. */
  readonly connection?: () => unknown;
  /**
   * Returns the highest zxid in any response to `tree`, or null if it is unknown. If it has not changed, no znode has.
   */
  readonly zxid?: () => number | null;
  readonly memoryBytesMax?: number;
}

export class IndexFullError extends Error {
  constructor() {
    super('the tree index has reached its memory limit');
  }
}

/** Caches the znodes that computations use, and reads those that are missing or stale. */
export class EntryStore {
  readonly wallMs: () => number;
  readonly #deps: EntryStoreDeps;
  readonly #queue: ReadQueue;
  readonly #entries = new Map<string, IndexEntry>();
  /** The entries with a NOAUTH response, in the order in which they will be checked again. */
  readonly #refused = new Set<IndexEntry>();
  readonly #masked = new Set<IndexEntry>();
  readonly #sizes = new ReplySizes();
  readonly #values = new ValueSizes(this.#entries);
  readonly #bytesMax: number;
  #bytes = 0;
  #feed: object | null | undefined;
  #feedSeenAtMs = 0;
  #connection: unknown;
  /** Send time of the last completed check. `zxid` covers every transaction up to that time. */
  #zxidAtMs = Number.NEGATIVE_INFINITY;
  #restructuredAtMs: number;

  constructor(deps: EntryStoreDeps) {
    this.wallMs = deps.wallMs;
    this.#deps = deps;
    this.#queue = new ReadQueue(deps);
    this.#restructuredAtMs = deps.wallMs();
    this.#bytesMax = deps.memoryBytesMax ?? MEMORY_BYTES_MAX;
  }

  get size(): { readonly znodes: number; readonly bytes: number } {
    return { znodes: this.#entries.size, bytes: this.#bytes };
  }

  get refused(): ReadonlySet<IndexEntry> {
    return this.#refused;
  }

  get masked(): ReadonlySet<IndexEntry> {
    return this.#masked;
  }

  get hasRoomForParts(): boolean {
    return this.#bytes < PARTS_SHARE * this.#bytesMax;
  }

  get isFollowed(): boolean {
    return this.#feed !== null;
  }

  get structure(): { readonly changedAtMs: number; readonly ageMs: number } {
    this.checkFeed();
    const changedAtMs = this.isFollowed ? this.#restructuredAtMs : this.wallMs();
    return { changedAtMs, ageMs: this.wallMs() - changedAtMs };
  }

  /** Makes everything stale if events may have been lost since the last call, or the clock was set back. */
  checkFeed(): void {
    const [feed, connection, nowMs] = [this.#deps.feed?.(), this.#deps.connection?.(), this.wallMs()];
    if (
      feed !== this.#feed ||
      connection !== this.#connection ||
      nowMs < this.#feedSeenAtMs - CLOCK_STEP_MS
    ) {
      this.#queue.forgetLink();
      for (const entry of this.#entries.values()) {
        entry.forgetRefusals();
        this.outdate(entry, Math.min(nowMs, this.#feedSeenAtMs), null);
      }
    }
    this.#feed = feed;
    this.#connection = connection;
    this.#feedSeenAtMs = nowMs;
  }

  /** Returns the entry of a znode if some computation holds it. */
  peek(path: string): IndexEntry | undefined {
    return this.#entries.get(path);
  }

  changed(path: string, isCreatedOrDeleted: boolean): void {
    if (isCreatedOrDeleted) this.#restructuredAtMs = this.wallMs();
    for (const each of isCreatedOrDeleted && path !== '/' ? [path, parentOf(path)] : [path]) {
      const entry = this.#entries.get(each);
      if (entry !== undefined) this.outdate(entry, this.wallMs(), path);
    }
  }

  outdate(entry: IndexEntry, sinceMs: number, cause: string | null): void {
    // Without a known cause, anything may have changed.
    if (cause === null) this.#restructuredAtMs = this.wallMs();
    entry.isDue = true;
    // Reuse the entry's string, so that an event leaves no second copy of the path behind.
    entry.cause = cause === null || cause === entry.path ? entry.path : cause;
    entry.staleSinceMs ??= sinceMs;
    for (const user of entry.users) user.outdate(entry.staleSinceMs, cause);
  }

  /** Returns the refused znodes that have waited longest for a check, and their parents. */
  nextRefused(count: number): IndexEntry[] {
    const refused = [...this.#refused].slice(0, count);
    const parents = refused.flatMap(({ path }) =>
      path === '/' ? [] : (this.#entries.get(parentOf(path)) ?? []),
    );
    return [...new Set([...refused, ...parents])];
  }

  /** Returns the entry of a znode, and keeps it until `release`. @throws IndexFullError */
  hold(path: string, user: EntryUser): IndexEntry {
    let entry = this.#entries.get(path);
    if (entry === undefined) {
      entry = new IndexEntry(path);
      this.#count(entry);
      this.#entries.set(path, entry);
    }
    if (!entry.users.includes(user)) entry.users = entry.users.concat(user);
    return entry;
  }

  release(entry: IndexEntry, user: EntryUser): void {
    entry.users = entry.users.filter((each) => each !== user);
    if (entry.users.length > 0) return;
    this.#entries.delete(entry.path);
    this.#refused.delete(entry);
    this.#masked.delete(entry);
    this.#bytes -= entry.countedBytes;
  }

  /**
   * Loads `facet` into an entry. First revalidates the entry if it has changed or was read before `fromMs`.
   * @throws errors of the ZooKeeper reads, IndexFullError
   */
  async fill(entry: IndexEntry, facet: Facet, priority: Priority, fromMs: number): Promise<void> {
    let isChecked = false;
    while (entry.users.length > 0) {
      if (entry.pending !== null) {
        this.#queue.raise(entry.pending, priority);
        await entry.pending.done;
        continue;
      }
      this.#confirmByZxid(entry);
      const isDoubtful = !isChecked && entry.isDoubtful(fromMs);
      if (entry.has(facet) && !isDoubtful) return;
      if (isDoubtful || typeof entry.stat !== 'object') {
        isChecked = true;
        await this.#check(entry, facet, priority);
      } else if (isList(facet) && entry.names === undefined && entry.stat.numChildren === 0) entry.names = [];
      else await this.#load(entry, () => facet, priority);
    }
  }

  /** Renews an entry without a request if the ensemble has had no transaction since it was read. */
  #confirmByZxid(entry: IndexEntry): void {
    if (entry.isDue || entry.readAtZxid === null || entry.readAtZxid !== this.#deps.zxid?.()) return;
    entry.readAtMs = Math.max(entry.readAtMs, this.#zxidAtMs);
    entry.staleSinceMs = entry.readAtMs;
  }

  #check(entry: IndexEntry, facet: Facet, priority: Priority): Promise<void> {
    const done = this.#load(entry, () => this.#checkOf(entry, facet, priority), priority);
    if (!this.#needsFirstStat(entry, facet)) return done;
    return done.finally(() => {
      this.#values.note(entry);
      if (facet === 'data' || entry.users.length === 0 || entry.bytesOf('data') <= SMALL_BYTES) return;
      // Do not keep a large value that was read only in place of its stat.
      entry.data = undefined;
      this.#count(entry);
    });
  }

  /** Whether the first read of a znode should be its stat. Values of unknown size are requested only on a fast link. */
  #needsFirstStat({ stat }: IndexEntry, facet: Facet): boolean {
    return stat === undefined && facet !== 'names' && (facet !== 'data' || !this.#queue.isFast);
  }

  /**
   * Chooses the read that revalidates an entry. A stat is the smallest, but reads of values and names can be batched.
   */
  #checkOf(entry: IndexEntry, facet: Facet, priority: Priority): Facet {
    const { path, stat, data, names } = entry;
    // When the replica serves reads, ACLs still come from a member, whose stat may not match the replica.
    if (facet === 'acl' && stat === undefined && this.#deps.readsFromMemory?.() !== true) return facet;
    if (this.#needsFirstStat(entry, facet) && !this.#queue.isSlow && this.#values.isProbablySmall(path))
      return 'data';
    if (!this.#queue.isFast || stat === 'NOAUTH' || data === 'NOAUTH') return 'stat';
    if (facet === 'data' && data === undefined) return facet;
    if (facet === 'names' && stat === undefined && names === undefined) return facet;
    const isSmall = typeof stat !== 'object' || stat.dataLength <= SMALL_BYTES;
    return isSmall && (data !== undefined || priority === 'sweep') ? 'data' : 'stat';
  }

  /** Queues a read. Its facet is chosen when it is sent, because the reads before it show the link's speed and sizes. */
  #load(entry: IndexEntry, choose: () => Facet, priority: Priority): Promise<void> {
    const share = priority === 'sweep' ? SWEEPS_SHARE : 1;
    let send!: Read['send'];
    const done = new Promise<void>((resolve, reject) => {
      send = async (tree) => {
        const facet = choose();
        const isSent = entry.users.length > 0;
        try {
          resolve(await this.#read(entry, facet, tree, share));
          return isSent ? this.#sizes.note(entry, facet) : 0;
        } catch (error) {
          reject(error);
          return null;
        }
      };
    });
    entry.pending = { done, send, expectedBytes: () => this.#sizes.expected(entry, choose()) };
    this.#queue.add(entry.pending, priority);
    return done;
  }

  async #read(entry: IndexEntry, facet: Facet, tree: TreeReader, share: number): Promise<void> {
    const { revision, readAtMs } = entry;
    const nowMs = this.wallMs();
    const isCheck = facet === 'stat' || facet === 'data' || entry.stat === undefined;
    const zxid = this.isFollowed ? null : (this.#deps.zxid?.() ?? null);
    // An event that arrives during the read makes the entry due again.
    if (isCheck) entry.isDue = false;
    try {
      if (entry.users.length > 0) await entry.read(facet, tree);
      if (revision > 0 && entry.revision !== revision)
        for (const user of entry.users) user.outdate(entry.staleSinceMs ?? readAtMs, entry.cause);
      if (entry.users.length === 0) return;
      this.#count(entry, share);
      this.#refused.delete(entry);
      if (entry.isRefused) this.#refused.add(entry);
      if (entry.data === 'masked') this.#masked.add(entry);
      else this.#masked.delete(entry);
      if (!isCheck) return;
      entry.readAtMs = nowMs;
      entry.readAtZxid = zxid;
      if (zxid !== null && tree !== this.#deps.aside) this.#zxidAtMs = nowMs;
      entry.staleSinceMs = entry.isDue || !this.isFollowed ? nowMs : null;
    } catch (error) {
      entry.isDue = true;
      if (error instanceof IndexFullError)
        [entry.data, entry.names, entry.acl] = [undefined, undefined, undefined];
      throw error;
    } finally {
      entry.pending = null;
    }
  }

  #count(entry: IndexEntry, share = 1): void {
    const growth = entry.memoryBytes - entry.countedBytes;
    if (growth > 0 && this.#bytes + growth > share * this.#bytesMax) throw new IndexFullError();
    this.#bytes += growth;
    entry.countedBytes += growth;
  }
}
