import type { Change, PageMessage } from '@vivarium/contract';
import { parentOf } from '@vivarium/jute';

type ZnodeSubscription = Pick<Extract<PageMessage, { type: 'look' }>, 'open' | 'focus' | 'inView'>;
type TreeUpdates = Extract<Change, { kind: 'znode' | 'listing' }>;

/** The znodes that one page shows. Decides which changes of the tree it receives. */
export class ShownZnodes {
  readonly focus: string | null;
  /** The znodes that the page has named one by one. */
  readonly named: ReadonlySet<string>;
  readonly values: ReadonlySet<string>;
  readonly #lists: ReadonlySet<string>;
  /** The znodes that are shown with all their children. */
  readonly #open: ReadonlySet<string>;

  constructor({ open, focus, inView }: ZnodeSubscription = { open: [], focus: null }) {
    this.focus = focus;
    this.values = new Set(inView?.values);
    this.named = new Set([...(inView?.stats ?? []), ...this.values, ...(inView && focus ? [focus] : [])]);
    this.#lists = new Set(inView?.lists);
    this.#open = new Set(inView === undefined && focus !== null ? [...open, focus] : open);
  }

  /** Whether the page shows the stat of this znode. */
  has(path: string): boolean {
    return this.named.has(path) || this.#open.has(path) || this.#open.has(parentOf(path));
  }

  /** Whether the page shows the names of this znode's children. */
  lists(path: string): boolean {
    return this.#lists.has(path) || this.#open.has(path);
  }

  concerns(change: TreeUpdates): boolean {
    if (change.kind === 'listing') return change.path === this.focus && this.named.has(change.path);
    if (isOnlyForInView(change)) return this.named.has(change.path);
    return this.has(change.path) || this.#lists.has(changedList(change) ?? '');
  }

  /** Returns the named znodes of which the page needs more than it did `before`. */
  addedSince(before: ShownZnodes): string[] {
    return [...this.named].filter(
      (path) =>
        !(this.values.has(path) ? before.values : before.named).has(path) ||
        (this.lists(path) && !before.lists(path)) ||
        (path === this.focus && path !== before.focus),
    );
  }

  /**
   * Returns the news that the added lists have missed, because the page read them before its message arrived here.
   * @param changes those since the page began to read; null if they are not known
   */
  missedSince(before: ShownZnodes, changes: readonly Change[] | null): Change[] {
    const changed = changes && new Set(changes.map(changedList));
    return [...this.#lists, ...this.#open]
      .filter((path) => !before.lists(path) && changed?.has(path) !== false)
      .map((path) => ({ kind: 'znode', change: 'children', path, stat: null }));
  }
}

/** Whether a change would mislead a program that does not use `inView`. */
export const isOnlyForInView = (change: Change): boolean =>
  change.kind === 'listing' ||
  (change.kind === 'znode' &&
    (change.isCheck === true || (change.isDenied === true && change.stat === null)));

/** Returns the znode whose list of children a change affects. */
function changedList(change: Change): string | null {
  if (change.kind !== 'znode') return null;
  if (change.change === 'children') return change.path;
  return change.change === 'created' || change.change === 'deleted' ? parentOf(change.path) : null;
}
