import type { SampledNode, TreeSample, Unread } from '@vivarium/applications';
import { isSession } from './node-kind.ts';
import { dataOrStat, type Refusal, type TreeReader } from './tree-reader.ts';

/** Maximum number of child names to read. If a node has more children, only their count is available. */
const NAMES_MAX = 1_000;

const UNREAD: Readonly<Record<Refusal, Unread>> = { NONODE: 'absent', NOAUTH: 'unknown' };

/** Wraps a tree in a cache and a budget: each result is read once, and reads beyond `readsMax` return 'unknown'. */
export class LimitedSample implements TreeSample {
  readonly #tree: TreeReader;
  readonly #nodes = new Map<string, Promise<SampledNode | Unread>>();
  readonly #names = new Map<string, Promise<readonly string[] | Unread>>();
  /** Number of children of the znodes that had too many for a caller. A caller with a higher limit reads again. */
  readonly #tooMany = new Map<string, number>();
  #left: number;

  constructor(tree: TreeReader, readsMax: number) {
    this.#tree = tree;
    this.#left = readsMax;
  }

  /** Whether a read was refused because `readsMax` was used up. Results may then be incomplete. */
  get isSpent(): boolean {
    return this.#left < 0;
  }

  node(path: string): Promise<SampledNode | Unread> {
    return this.#once(this.#nodes, path, async () => {
      const read = await dataOrStat(this.#tree, path);
      if (typeof read === 'string') return UNREAD[read];
      const owner = BigInt.asUintN(64, read.stat.ephemeralOwner);
      const { isMasked = false } = read;
      const data = isMasked || read.data === undefined ? null : (read.data ?? new Uint8Array());
      const { numChildren: childCount, mtime: changedMs, ctime: createdMs } = read.stat;
      const { version, cversion: childChanges } = read.stat;
      const session = isSession(owner) ? owner : null;
      return { data, isMasked, session, childCount, changedMs, createdMs, version, childChanges };
    });
  }

  names(path: string, max = NAMES_MAX): Promise<readonly string[] | Unread> {
    if (max >= (this.#tooMany.get(path) ?? Number.POSITIVE_INFINITY)) {
      this.#tooMany.delete(path);
      this.#names.delete(path);
    }
    return this.#once(this.#names, path, async () => {
      const stat = await this.#tree.stat(path);
      if (typeof stat === 'string') return UNREAD[stat];
      if (stat.numChildren > max) {
        this.#tooMany.set(path, stat.numChildren);
        return 'unknown';
      }
      const read = stat.numChildren === 0 ? { children: [] } : await this.#tree.children(path);
      return typeof read === 'string' ? UNREAD[read] : read.children.sort();
    });
  }

  #once<T>(cache: Map<string, Promise<T | Unread>>, path: string, read: () => Promise<T | Unread>) {
    const cached = cache.get(path);
    if (cached !== undefined) return cached;
    this.#left -= 1;
    const result = this.isSpent ? Promise.resolve<Unread>('unknown') : read();
    cache.set(path, result);
    return result;
  }
}
