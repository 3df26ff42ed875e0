import { parentOf } from '@vivarium/jute';
import type { TreeReader } from '../tree-reader.ts';
import { Entry, type EntryUser, type Facet } from './entry.ts';
import { type Priority, ReadQueue, type ReadQueueDeps } from './read-queue.ts';

const MEMORY_BYTES_MAX = 256 * 1024 * 1024;
/** Parts leave the rest of the memory to the few znodes that decide. */
const PARTS_SHARE = 0.9;
/** Bytes of a request and its reply, without the path and the content. */
const READ_BYTES = 110;
/** A value up to this size is read again in place of its stat, because such reads can share a request. */
const SMALL_BYTES = 512;
/** The size expected of a value or a name is the largest recent one. It fades by this factor with each smaller one. */
const FADING = 0.98;

export interface EntryStoreDeps extends ReadQueueDeps {
  readonly wallMs: () => number;
  /**
   * Identifies the present unbroken run of events: another result means that some may be lost. Null while changes are
   * not reported. Absent if none is ever lost.
   */
  readonly feed?: () => object | null;
  readonly memoryBytesMax?: number;
}

export class IndexFullError extends Error {
  constructor() {
    super('the index of the tree has reached its memory limit');
  }
}

/** Holds each znode that a computation uses, and reads it when it is missing or has changed. */
export class EntryStore {
  readonly wallMs: () => number;
  readonly #deps: EntryStoreDeps;
  readonly #queue: ReadQueue;
  readonly #entries = new Map<string, Entry>();
  readonly #bytesMax: number;
  #bytes = 0;
  #feed: object | null | undefined;
  #feedSeenAtMs = 0;
  #valueBytes = SMALL_BYTES;
  #nameBytes = 40;

  constructor(deps: EntryStoreDeps) {
    this.wallMs = deps.wallMs;
    this.#deps = deps;
    this.#queue = new ReadQueue(deps);
    this.#bytesMax = deps.memoryBytesMax ?? MEMORY_BYTES_MAX;
  }

  get size(): { readonly znodes: number; readonly bytes: number } {
    return { znodes: this.#entries.size, bytes: this.#bytes };
  }

  get hasRoomForParts(): boolean {
    return this.#bytes < PARTS_SHARE * this.#bytesMax;
  }

  get isFollowed(): boolean {
    return this.#feed !== null;
  }

  /** Makes everything stale if events may have been lost since the last call. */
  checkFeed(): void {
    const feed = this.#deps.feed?.();
    if (feed !== this.#feed) {
      this.#queue.forgetLink();
      for (const entry of this.#entries.values()) {
        entry.forgetRefusals();
        this.outdate(entry, this.#feedSeenAtMs, null);
      }
    }
    this.#feed = feed;
    this.#feedSeenAtMs = this.wallMs();
  }

  changed(path: string, isCreatedOrDeleted: boolean): void {
    for (const each of isCreatedOrDeleted && path !== '/' ? [path, parentOf(path)] : [path]) {
      const entry = this.#entries.get(each);
      if (entry !== undefined) this.outdate(entry, this.wallMs(), path);
    }
  }

  outdate(entry: Entry, sinceMs: number, cause: string | null): void {
    entry.isDue = true;
    entry.staleSinceMs ??= sinceMs;
    for (const user of entry.users) user.outdate(entry.staleSinceMs, cause);
  }

  /** Returns the entry of a znode, and keeps it until `release`. @throws IndexFullError */
  hold(path: string, user: EntryUser): Entry {
    let entry = this.#entries.get(path);
    if (entry === undefined) {
      entry = new Entry(path);
      this.#count(entry);
      this.#entries.set(path, entry);
    }
    if (!entry.users.includes(user)) entry.users = entry.users.concat(user);
    return entry;
  }

  release(entry: Entry, user: EntryUser): void {
    entry.users = entry.users.filter((each) => each !== user);
    if (entry.users.length > 0) return;
    this.#entries.delete(entry.path);
    this.#bytes -= entry.countedBytes;
  }

  /**
   * Reads what an entry lacks to answer for `facet`. Checks it first if it has changed, or was read before `fromMs`.
   * @throws errors of the ZooKeeper reads, IndexFullError
   */
  async fill(entry: Entry, facet: Facet, priority: Priority, fromMs: number): Promise<void> {
    let isChecked = false;
    while (entry.users.length > 0) {
      if (entry.pending !== null) {
        this.#queue.raise(entry.pending, priority);
        await entry.pending.done;
      } else if (!isChecked && (entry.isDue || entry.readAtMs < fromMs)) {
        isChecked = true;
        const isSmall = entry.data instanceof Uint8Array && entry.data.length <= SMALL_BYTES;
        const withData = this.#queue.isFast && (isSmall || (facet === 'data' && entry.data === undefined));
        await this.#load(entry, withData ? 'data' : 'stat', priority);
      } else if (typeof entry.stat !== 'object' || entry[facet] !== undefined) return;
      else if (facet === 'names' && entry.stat.numChildren === 0) entry.names = [];
      else await this.#load(entry, facet, priority);
    }
  }

  #load(entry: Entry, facet: Facet, priority: Priority): Promise<void> {
    let settle: (result: Promise<void>) => void;
    const done = new Promise<void>((resolve) => {
      settle = resolve;
    });
    const overhead = READ_BYTES + entry.path.length;
    entry.pending = {
      done,
      expectedBytes: () => overhead + this.#expectedBytes(entry, facet),
      send: (tree) => {
        const result = this.#read(entry, facet, tree);
        settle(result);
        return result.then(
          () => overhead + this.#noteBytes(entry, facet),
          () => 0,
        );
      },
    };
    this.#queue.add(entry.pending, priority);
    return done;
  }

  async #read(entry: Entry, facet: Facet, tree: TreeReader): Promise<void> {
    const { revision, readAtMs } = entry;
    const nowMs = this.wallMs();
    const hasStat = facet === 'stat' || facet === 'data';
    // An event that arrives during the read makes the entry due again.
    if (hasStat) entry.isDue = false;
    try {
      if (entry.users.length > 0) await entry.read(facet, tree);
      if (revision > 0 && entry.revision !== revision)
        for (const user of entry.users) user.outdate(entry.staleSinceMs ?? readAtMs, entry.path);
      if (entry.users.length > 0) this.#count(entry);
      if (!hasStat) return;
      entry.readAtMs = nowMs;
      entry.staleSinceMs = entry.isDue || !this.isFollowed ? nowMs : null;
    } catch (error) {
      entry.isDue = true;
      if (error instanceof IndexFullError && facet !== 'stat') entry[facet] = undefined;
      throw error;
    } finally {
      entry.pending = null;
    }
  }

  #count(entry: Entry): void {
    const growth = entry.memoryBytes - entry.countedBytes;
    if (this.#bytes + growth > this.#bytesMax) throw new IndexFullError();
    this.#bytes += growth;
    entry.countedBytes += growth;
  }

  #expectedBytes({ stat }: Entry, facet: Facet): number {
    if (facet === 'data') return typeof stat === 'object' ? stat.dataLength : this.#valueBytes;
    return facet === 'names' && typeof stat === 'object' ? stat.numChildren * this.#nameBytes : 0;
  }

  /** Returns the size of what was read, and learns from it. */
  #noteBytes(entry: Entry, facet: Facet): number {
    if (typeof entry.stat !== 'object') return 0;
    const { dataLength, numChildren } = entry.stat;
    const bytes = facet === 'data' ? dataLength : entry.bytesOf(facet);
    if (facet === 'data') this.#valueBytes = Math.max(bytes, this.#valueBytes * FADING, SMALL_BYTES);
    if (facet === 'names') this.#nameBytes = Math.max(bytes / numChildren, this.#nameBytes * FADING);
    return bytes;
  }
}
