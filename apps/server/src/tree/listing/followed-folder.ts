import { type Change, LISTING_MAX, type ListingView, type StatView } from '@vivarium/contract';
import { nameOf, type Stat } from '@vivarium/jute';
import { SerialQueue } from '../../base/serial-queue.ts';
import { bulkReader, orThrow, type TreeReader } from '../tree-reader.ts';
import type { ChildListing } from './listing.ts';
import { readChildren, retainedBytesOf } from './read-children.ts';

type ZnodeChangeEvent = Extract<Change, { kind: 'znode' }>;

/** A tree that has all changes reported so far, and the most children to read from it at once. */
export interface UpdateSource {
  readonly tree: TreeReader;
  readonly most: number;
}

const isSame = (previous: Stat, current: StatView): boolean =>
  previous.mzxid === Number(current.mzxid) &&
  previous.cversion === current.cversion &&
  previous.aversion === current.aversion;

/** Collects what has changed among the children of a znode since its latest listing, and makes the next one from that. */
export class FollowedFolder {
  /** Updates run one at a time. */
  readonly queue = new SerialQueue();
  /** Undefined while the first listing is read. */
  latest: ChildListing | undefined;
  /** Time up to which the latest listing has every change. */
  completeAtMs: number;
  /** Whether changes of values may have gone unreported. */
  hasGap = false;
  /** The children to read again. */
  readonly #changed = new Set<string>();
  readonly #deleted = new Set<string>();
  /** Whether children may have been created or deleted without an event that names them. */
  #needsNames = false;
  /** Whether an event has reported a created or deleted child. */
  #hasNewNames = false;
  #isUpdating = false;

  constructor(readAtMs: number) {
    this.completeAtMs = readAtMs;
  }

  get isOutdated(): boolean {
    return this.#needsNames || this.#changed.size + this.#deleted.size > 0;
  }

  noteGap(): void {
    this.hasGap = true;
    this.#needsNames = true;
  }

  /** Notes a change of the folder's own znode. */
  noteOwn({ change, stat }: ZnodeChangeEvent): void {
    if (change === 'deleted') this.noteGap();
    if (change === 'children') this.#needsNames = true;
    if (stat === null || this.latest === undefined || this.#hasNewNames || this.#isUpdating) return;
    const { parent, children } = this.latest;
    // While created children wait to be read, their number must differ.
    const isMiscounted = this.#changed.size === 0 && stat.numChildren !== children.length;
    if (isMiscounted || stat.cversion > parent.cversion) this.#needsNames = true;
  }

  noteChild({ change, path, stat, isDenied }: ZnodeChangeEvent): void {
    const name = nameOf(path);
    if (change === 'created' || change === 'deleted') this.#hasNewNames = true;
    if (change === 'deleted') {
      this.#changed.delete(name);
      if (this.#isUpdating || this.latest === undefined || this.latest.child(name)) this.#deleted.add(name);
    } else if (change !== 'stat') this.touch(name);
    else {
      // A row in view is read on its own, which also finds what no event has reported.
      const previous = this.latest?.child(name)?.stat;
      if (previous === undefined || this.#deleted.has(name)) return;
      if (previous === null ? !isDenied : stat === null || !isSame(previous, stat)) this.touch(name);
    }
  }

  /** Notes that a child must be read again. */
  touch(name: string): void {
    this.#deleted.delete(name);
    if (this.#changed.size < LISTING_MAX) this.#changed.add(name);
    else this.noteGap();
  }

  /**
   * Replaces the latest listing, `base`. New children are read first, and `left` says what must wait for the next update.
   * @throws ZooKeeperError
   */
  async update(
    base: ChildListing,
    source: () => Promise<UpdateSource>,
    readAtMs: number,
  ): Promise<{ listing: ChildListing; left: ListingView['behind'] }> {
    this.#isUpdating = true;
    try {
      const { tree, most } = await source();
      const parent = await this.#readParent(base, tree);
      const created: string[] = [];
      const others: string[] = [];
      for (const name of this.#changed) (base.child(name) ? others : created).push(name);
      const names = created.concat(others).slice(0, most);
      const dropped = new Set([...this.#deleted, ...names]);
      this.#deleted.clear();
      for (const name of names) this.#changed.delete(name);
      // Ask again, because the replica must also have the changes that were reported meanwhile.
      const read = await readChildren(bulkReader((await source()).tree), base.path, names, {
        retainedBytes: retainedBytesOf(base.children),
        knownBytes: (name) => base.child(name)?.stat?.dataLength,
      });
      const left =
        created.length > most ? 'names' : created.length + others.length > most ? 'values' : undefined;
      if (left === undefined && !this.hasGap) this.completeAtMs = readAtMs;
      this.latest = base.updated(dropped, read, { parent, readAtMs: this.completeAtMs });
      return { listing: this.latest, left };
    } catch (error) {
      this.noteGap();
      throw error;
    } finally {
      this.#isUpdating = false;
    }
  }

  async #readParent(base: ChildListing, tree: TreeReader): Promise<Stat> {
    this.#hasNewNames = false;
    if (!this.#needsNames) return orThrow(await tree.stat(base.path));
    this.#needsNames = false;
    const { children, stat } = orThrow(await tree.children(base.path));
    const unlisted = new Set(children);
    for (const { name } of base.children) {
      // A child with an event of its own may have returned since, so only a read can tell.
      if (!unlisted.delete(name) && !this.#changed.has(name)) this.#deleted.add(name);
      else if (this.#deleted.has(name)) this.touch(name);
    }
    for (const name of unlisted) this.touch(name);
    return stat;
  }
}
