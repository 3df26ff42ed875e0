import { parentOf } from '@vivarium/jute';
import type { TreeReader } from '../tree-reader.ts';
import { type EntryUser, type Facet, IndexEntry, isList } from './entry.ts';
import { type Priority, type Read, ReadQueue, type ReadQueueDeps } from './read-queue.ts';
import { ReplySizes } from './reply-sizes.ts';
import { SMALL_BYTES, ValueSizes } from './value-sizes.ts';

const MEMORY_BYTES_MAX = 256 * 1024 * 1024;
/** Shares of the memory at which no further part is begun, and at which sweeps fail. The rest is for what decides. */
const PARTS_SHARE = 0.8;
const SWEEPS_SHARE = 0.9;
/** A smaller step back of the clock only delays a poll, ms. */
const CLOCK_STEP_MS = 5_000;

export interface EntryStoreDeps extends ReadQueueDeps {
  readonly wallMs: () => number;
  /**
   * Identifies the present unbroken run of events: another result means that some may be lost. Null while changes are
   * not reported. Absent if none is ever lost.
   */
  readonly feed?: () => object | null;
  /** Identifies the connection. Another one may have other permissions and another speed. */
  readonly connection?: () => unknown;
  /** Returns the newest zxid in any reply to `tree`; null if it is unknown. While it stays the same, so do all znodes. */
  readonly zxid?: () => number | null;
  readonly memoryBytesMax?: number;
}

export class IndexFullError extends Error {
  constructor() {
    super('the tree index has reached its memory limit');
  }
}

/** Holds each znode that a computation uses, and reads it when it is missing or has changed. */
export class EntryStore {
  readonly wallMs: () => number;
  readonly #deps: EntryStoreDeps;
  readonly #queue: ReadQueue;
  readonly #entries = new Map<string, IndexEntry>();
  /** The entries that hold a refusal, in the order of their next checks. */
  readonly #refused = new Set<IndexEntry>();
  readonly #masked = new Set<IndexEntry>();
  readonly #sizes = new ReplySizes();
  readonly #values = new ValueSizes(this.#entries);
  readonly #bytesMax: number;
  #bytes = 0;
  #feed: object | null | undefined;
  #feedSeenAtMs = 0;
  #connection: unknown;
  /** When the last answered check was sent. `zxid` includes every transaction up to then. */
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
   * Reads what an entry lacks to answer for `facet`. Checks it first if it has changed, or was read before `fromMs`.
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

  /** Whether a read of an unread znode begins with its stat. Only a fast link gets values of unknown size. */
  #needsFirstStat({ stat }: IndexEntry, facet: Facet): boolean {
    return stat === undefined && facet !== 'names' && (facet !== 'data' || !this.#queue.isFast);
  }

  /** Chooses the read that checks an entry. A stat is small, but values and names can share a request. */
  #checkOf(entry: IndexEntry, facet: Facet, priority: Priority): Facet {
    const { path, stat, data, names } = entry;
    // Beside a replica, an ACL comes from a member, whose stat may be of another moment.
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
