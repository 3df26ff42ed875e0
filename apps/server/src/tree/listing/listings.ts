import { randomBytes } from 'node:crypto';
import { LISTING_MAX, LISTING_UNASKED_MAX, type ListingView } from '@vivarium/contract';
import { joinPath, type Stat } from '@vivarium/jute';
import { refuse } from '../../base/faults.ts';
import { inParallel } from '../../base/in-parallel.ts';
import type { Hides } from '../masked-tree.ts';
import type { ReplicaSource } from '../replica.ts';
import { orNull, orRefusal, orThrow, type TreeReader } from '../tree-reader.ts';
import { type Child, Listing, type ListingParts, SHOWN_BYTES } from './listing.ts';

const IN_FLIGHT = 32;
/** Without a replica, a listing keeps this many bytes of values, and only the beginning of each further one. */
const VALUE_BYTES_MAX = 67_108_864;
/** Reading stops if nobody has asked for its progress for this long, ms. */
const ABANDONED_MS = 30_000;
const IDLE_MS = 1_800_000;
/** Estimated memory of one child, and the most for all listings together, bytes. */
const CHILD_BYTES = 256;
const KEPT_BYTES_MAX = 201_326_592;
const LISTINGS_MAX = 500;

export interface ListingsDeps {
  /** Reads from the ensemble. */
  readonly tree: TreeReader;
  readonly replica: ReplicaSource;
  readonly hides: Hides;
  readonly wallMs: () => number;
}

interface Entry {
  readonly path: string;
  readonly view: ListingView;
  usedAtMs: number;
  valueBytes: number;
  listing?: Listing;
  error?: unknown;
}

type Read = Pick<ListingParts, 'children' | 'dataOf'>;

/** Reads the children of znodes into listings, and keeps those that were used last. */
export class Listings {
  readonly #deps: ListingsDeps;
  /** Least recently used first. */
  readonly #entries = new Map<string, Entry>();
  readonly #sweeper = setInterval(() => this.#makeRoom(), 60_000).unref();

  constructor(deps: ListingsDeps) {
    this.#deps = deps;
  }

  close(): void {
    clearInterval(this.#sweeper);
    this.#entries.clear();
  }

  /** Call when the masks have changed. */
  forgetValues(): void {
    for (const { listing } of this.#entries.values()) listing?.forgetValues();
  }

  /** Starts a listing. From the replica it is ready at once. @throws NONODE, NOAUTH, CONNECTIONLOSS */
  async open(path: string, evenMany: boolean): Promise<ListingView> {
    const { tree, wallMs } = this.#deps;
    const readAtMs = wallMs();
    const copied = await this.#fromReplica(path);
    const parent = copied?.parent ?? orThrow(await tree.stat(path));
    const { numChildren: total, cversion } = parent;
    const id = randomBytes(12).toString('hex');
    const view: ListingView = { id, state: 'reading', total, done: 0, readAtMs, cversion };
    if (total > LISTING_MAX) return { ...view, state: 'tooMany' };
    if (copied === null && total > LISTING_UNASKED_MAX && !evenMany) return { ...view, state: 'unread' };
    const entry: Entry = { path, view, usedAtMs: readAtMs, valueBytes: 0 };
    const finish = (read: Read): void => {
      entry.listing = new Listing({ ...read, path, parent, readAtMs, hides: this.#deps.hides });
      Object.assign(view, { state: 'ready', total: read.children.length, done: read.children.length });
      this.#makeRoom();
    };
    this.#entries.set(id, entry);
    this.#makeRoom();
    if (copied !== null) finish(copied);
    else {
      const reading = this.#fromEnsemble(entry).then(finish, (error: unknown) => {
        entry.error = error;
      });
      if (total <= 4 * IN_FLIGHT) await reading;
    }
    return this.progress(id);
  }

  /** @throws LISTING_GONE, and the error that ended the reading */
  progress(id: string): ListingView {
    return { ...this.#use(id).view };
  }

  /** Returns a listing that is ready and, if `path` is given, lists that znode. @throws LISTING_GONE */
  get(id: string, path?: string): Listing {
    const { listing } = this.#use(id);
    if (listing === undefined || (path ?? listing.path) !== listing.path) throw refuse('LISTING_GONE');
    return listing;
  }

  #use(id: string): Entry {
    const entry = this.#entries.get(id);
    if (entry === undefined) throw refuse('LISTING_GONE');
    this.#entries.delete(id);
    if (entry.error !== undefined) throw entry.error;
    this.#entries.set(id, entry);
    entry.usedAtMs = this.#deps.wallMs();
    return entry;
  }

  #makeRoom(): void {
    let [bytes, count] = [0, 0];
    for (const [id, { view, usedAtMs, valueBytes }] of [...this.#entries].reverse()) {
      bytes += view.total * CHILD_BYTES + valueBytes;
      count += 1;
      const isTooMuch = count > LISTINGS_MAX || (count > 1 && bytes > KEPT_BYTES_MAX);
      if (isTooMuch || this.#deps.wallMs() - usedAtMs > IDLE_MS) this.#entries.delete(id);
    }
  }

  /** Returns null if the ensemble must be asked: it may have a newer znode, and checks logins that the replica cannot. */
  async #fromReplica(path: string): Promise<(Read & { readonly parent: Stat }) | null> {
    const replica = this.#deps.replica();
    const found = replica && orNull(await orRefusal(() => replica.childStats(path, LISTING_MAX)));
    if (replica === null || found === null) return null;
    const { stat: parent, children } = found;
    if (children.length <= LISTING_UNASKED_MAX && children.some(({ stat }) => stat === null)) return null;
    // Values stay in the replica, so they may be newer than the listing.
    const dataOf = (name: string): Uint8Array | null => {
      try {
        return replica.node(joinPath(path, name)).data ?? null;
      } catch {
        return null;
      }
    };
    return { parent, children, dataOf };
  }

  async #fromEnsemble(entry: Entry): Promise<Read> {
    const { tree, wallMs } = this.#deps;
    const { path, view } = entry;
    const names = orThrow(await tree.children(path)).children.sort();
    view.total = names.length;
    // As Latin-1 text, a small value takes a fraction of the memory of a byte array.
    const values = new Map<string, string>();
    const read = await inParallel(names, IN_FLIGHT, async (name): Promise<Child | null> => {
      const isWanted = this.#entries.has(view.id) && wallMs() - entry.usedAtMs < ABANDONED_MS;
      if (!isWanted || entry.error !== undefined) throw refuse('LISTING_GONE');
      const node = await tree.data(joinPath(path, name));
      view.done += 1;
      if (typeof node === 'string') return node === 'NONODE' ? null : { name, stat: null };
      if (node.data !== null && node.data.length > 0) {
        const kept = entry.valueBytes < VALUE_BYTES_MAX ? node.data : node.data.subarray(0, SHOWN_BYTES);
        values.set(name, Buffer.from(kept).toString('latin1'));
        entry.valueBytes += kept.length;
      }
      return { name, stat: node.stat };
    });
    const dataOf = (name: string): Uint8Array | null => {
      const value = values.get(name);
      return value === undefined ? null : Buffer.from(value, 'latin1');
    };
    return { children: read.filter((child) => child !== null), dataOf };
  }
}
