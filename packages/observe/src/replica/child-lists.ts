import { type DataTree, NO_NODE, type NodeId } from '@vivarium/engine';
import { compareNames, indexAfterName, sortByName } from '@vivarium/jute';

export interface ChildrenAsked {
  /** Last name on the previous page; null for the first page. That child need not exist any more. */
  readonly after: string | null;
  readonly limit: number;
  /** Names are in the order of `compareNames`; equal times are sorted by name. */
  readonly order: 'name' | 'ctime' | 'mtime';
  readonly isDescending: boolean;
}

interface NameList {
  readonly tree: DataTree;
  readonly pzxid: number;
  readonly names: readonly string[];
}

/** Number of sorted lists cached for pagination. */
const LISTS_MAX = 8;
/** Only lists with more names than this are cached. Other lists are sorted again for each page. */
const WORTH_KEEPING = 500;

/** Sorts the children of znodes and returns them in pages. Long sorted lists are cached for the following pages. */
export class SortedChildren {
  private readonly lists = new Map<string, NameList>();

  page(
    tree: DataTree,
    path: string,
    node: NodeId,
    asked: ChildrenAsked,
  ): { rows: readonly string[]; more: boolean } {
    const { after, limit, order, isDescending } = asked;
    const key = `${order} ${isDescending} ${path}`;
    const isFirstByName = after === null && order === 'name' && !isDescending;
    const names =
      isFirstByName && this.lists.get(key)?.pzxid !== tree.pzxid(node)
        ? firstByName(tree, node, limit + 1)
        : this.list(tree, key, node, asked);
    const from = after === null ? 0 : startAfter(names, after, asked);
    return { rows: names.slice(from, from + limit), more: from + limit < names.length };
  }

  private list(tree: DataTree, key: string, node: NodeId, { after, order, isDescending }: ChildrenAsked) {
    const retained = this.lists.get(key);
    const pzxid = tree.pzxid(node);
    if (retained !== undefined && retained.tree === tree) {
      // When sorting by time, later pages reuse the cached list even if it is stale, so that the order is stable. When
      // sorting by name, a fresh list is safe, because a page can always continue after the last name (`after`).
      const isGoneThrough = after !== null && order !== 'name';
      if (isGoneThrough || (retained.pzxid === pzxid && order !== 'mtime')) return retained.names;
    }
    const names = sorted(tree, node, order);
    if (isDescending) names.reverse();
    this.lists.delete(key);
    const oldest = this.lists.keys().next().value;
    if (this.lists.size >= LISTS_MAX && oldest !== undefined) this.lists.delete(oldest);
    if (names.length > WORTH_KEEPING) this.lists.set(key, { tree, pzxid, names });
    return names;
  }
}

/** Returns at least the first `count` names, without sorting all others. Most readers never ask for a second page. */
function firstByName(tree: DataTree, node: NodeId, count: number): string[] {
  const names: string[] = [];
  let bound: string | undefined;
  for (let child = tree.firstChild(node); child !== NO_NODE; child = tree.nextSibling(child)) {
    const name = tree.name(child);
    if (bound === undefined || compareNames(name, bound) < 0) names.push(name);
    if (names.length > 2 * count) [bound] = names.sort(compareNames).splice(count);
  }
  return names.sort(compareNames);
}

function sorted(tree: DataTree, node: NodeId, order: ChildrenAsked['order']): string[] {
  if (order === 'name') return sortByName(tree.children(node));
  const rows: { readonly name: string; readonly timeMs: number }[] = [];
  for (let child = tree.firstChild(node); child !== NO_NODE; child = tree.nextSibling(child)) {
    const timeMs = order === 'mtime' ? tree.mtimeMs(child) : tree.ctimeMs(child);
    rows.push({ name: tree.name(child), timeMs });
  }
  rows.sort((a, b) => a.timeMs - b.timeMs || compareNames(a.name, b.name));
  return rows.map(({ name }) => name);
}

/**
 * Returns the index at which the next page starts, which is just after the name `after`. Returns 0 if the list is
 * sorted by time and no longer contains that name.
 */
function startAfter(names: readonly string[], after: string, { order, isDescending }: ChildrenAsked): number {
  return order === 'name' ? indexAfterName(names, after, isDescending) : names.indexOf(after) + 1;
}
