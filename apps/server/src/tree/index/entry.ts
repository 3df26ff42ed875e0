import type { AclRead } from '@vivarium/client';
import { Perms, type Stat } from '@vivarium/jute';
import { dataOrStat, namesOf, type Refusal, type TreeReader } from '../tree-reader.ts';
import type { Read } from './read-queue.ts';

/** Estimated memory of an entry with its stat and its links to a computation, and of an item of a list, bytes. */
const ENTRY_BYTES = 700;
const ITEM_BYTES = 32;

/** `children` are the names with the stat of the same moment. Unlike `names`, their read cannot share a request. */
export type Facet = 'stat' | 'data' | 'names' | 'children' | 'acl';

/** A computation that has read an entry. */
export interface EntryUser {
  /** @param cause the changed znode, which is the entry's or a child of it; null if events were lost */
  outdate(sinceMs: number, cause: string | null): void;
}

/** The index's knowledge of one znode. A facet is undefined until it is read, and again once the stat refutes it. */
export class IndexEntry {
  readonly path: string;
  stat: Stat | Refusal | undefined;
  data: Uint8Array | null | 'masked' | 'NOAUTH' | undefined;
  names: readonly string[] | Refusal | undefined;
  acl: AclRead['acl'] | Refusal | undefined;
  /** Rises whenever the znode is found to have changed. */
  revision = 0;
  /** When the stat was last requested. */
  readAtMs = Number.NEGATIVE_INFINITY;
  /** The ensemble's zxid before that request; null if it is unknown, or if changes were reported then. */
  readAtZxid: number | null = null;
  staleSinceMs: number | null = null;
  /** Whether the stat must be read before the entry is used again. */
  isDue = true;
  /** The znode of the last event that concerned it: its own, or a child. */
  cause: string;
  pending: (Read & { readonly done: Promise<void> }) | null = null;
  users: readonly EntryUser[] = [];
  /** The memory that the store has counted for it. */
  countedBytes = 0;
  #areNamesNewer = false;

  constructor(path: string) {
    this.path = path;
    this.cause = path;
  }

  get isRefused(): boolean {
    return this.stat === 'NOAUTH' || this.data === 'NOAUTH' || this.names === 'NOAUTH';
  }

  get children(): IndexEntry['names'] {
    return this.#areNamesNewer ? undefined : this.names;
  }

  get memoryBytes(): number {
    const items = listIn(this.names).length + 4 * listIn(this.acl).length;
    return ENTRY_BYTES + this.path.length + this.bytesOf('data') + this.bytesOf('names') + items * ITEM_BYTES;
  }

  has(facet: Facet): boolean {
    return this[facet] !== undefined || typeof this.stat === 'string';
  }

  /** Whether it has changed, is being read, or was read before `fromMs`. */
  isDoubtful(fromMs: number): boolean {
    return this.isDue || this.pending !== null || this.readAtMs < fromMs;
  }

  /** Returns the size of the value or of the names, as far as they are held. */
  bytesOf(facet: Facet): number {
    if (facet === 'data') return this.data instanceof Uint8Array ? this.data.length : 0;
    return isList(facet) ? listIn(this.names).reduce((sum, name) => sum + name.length + 4, 0) : 0;
  }

  /** Reads one facet. No facet is ever older than the stat, so an unchanged stat vouches for all of them. */
  async read(facet: Facet, tree: TreeReader): Promise<void> {
    if (facet === 'stat') this.#setStat(await tree.stat(this.path));
    else if (facet === 'names') {
      this.names = await namesOf(tree, this.path);
      this.#areNamesNewer = true;
      this.revision ||= 1;
    } else if (facet === 'children') {
      const read = await tree.children(this.path);
      if (read !== 'NOAUTH') this.#setStat(read === 'NONODE' ? read : read.stat);
      this.names = typeof read === 'string' ? read : read.children;
      this.#areNamesNewer = false;
    } else if (facet === 'acl') await this.#readAcl(tree);
    else {
      const before = typeof this.stat === 'object' ? this.stat : null;
      const read = await dataOrStat(tree, this.path);
      this.#setStat(typeof read === 'string' ? read : read.stat);
      if (typeof read === 'string' || this.data !== undefined) return;
      if (read.data !== undefined) this.data = read.isMasked ? 'masked' : read.data && detached(read.data);
      // The refusal is older than this stat, so it counts only if the ACL was the same before it.
      else if (before?.czxid === read.stat.czxid && before.aversion === read.stat.aversion)
        this.data = 'NOAUTH';
    }
  }

  /** Drops refusals. Another session may have other permissions, which no stat shows. */
  forgetRefusals(): void {
    for (const facet of ['data', 'names', 'acl'] as const) {
      if (this[facet] !== 'NOAUTH') continue;
      this[facet] = undefined;
      this.revision += 1;
    }
  }

  /** Reads the ACL. The reply also supplies a missing stat, unless a request for the stat might be refused. */
  async #readAcl(tree: TreeReader): Promise<void> {
    const read = await tree.acl(this.path);
    if (this.stat === undefined) {
      if (typeof read === 'string' || read.acl.some(isAdminWithoutRead)) return this.read('stat', tree);
      this.#setStat(read.stat);
    }
    this.acl = typeof read === 'string' ? read : read.acl;
  }

  #setStat(stat: Stat | Refusal): void {
    const before = this.stat;
    const differs = (...fields: (keyof Stat)[]): boolean =>
      typeof before === 'object' && typeof stat === 'object'
        ? fields.some((field) => before[field] !== stat[field])
        : before !== stat;
    // A restored ensemble can use a zxid again, but not at the same time.
    const isOther = differs('czxid', 'ctime', 'aversion');
    const hasOtherData = isOther || differs('mzxid', 'mtime', 'version');
    const hasOtherNames = isOther || differs('pzxid', 'cversion', 'numChildren');
    this.#areNamesNewer = false;
    if (!hasOtherData && !hasOtherNames) return;
    if (isOther) this.acl = undefined;
    if (hasOtherData) this.data = undefined;
    if (hasOtherNames) this.names = undefined;
    this.stat = stat;
    this.revision += 1;
  }
}

export const isList = (facet: Facet): boolean => facet === 'names' || facet === 'children';

const isAdminWithoutRead = ({ perms }: AclRead['acl'][number]): boolean =>
  (perms & (Perms.admin | Perms.read)) === Perms.admin;

/** A value is a view of the reply that it came in, and would keep all of that reply in memory. */
function detached(data: Uint8Array): Uint8Array {
  return data.length === data.buffer.byteLength ? data : Buffer.from(new Uint8Array(data).buffer);
}

function listIn<T>(facet: readonly T[] | Refusal | undefined): readonly T[] {
  return typeof facet === 'object' ? facet : [];
}
