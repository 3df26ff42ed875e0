import type { ChildFilter, ListingRows, Revision, SelectionMarks } from '@vivarium/contract';
import { isWithin } from '@vivarium/jute';
import { type Scope, scopeOf } from '../../../shared/jobs/scope.ts';
import { nameOf, parentOf, pathsFromRoot } from '../../../shared/path.ts';

/** A znode as its row showed it. */
export interface SelectableNode {
  readonly path: string;
  readonly facts: {
    readonly bytes: number;
    readonly children?: number;
    readonly owner?: string | null;
    readonly revision?: Revision;
  } | null;
}

/** The selected znodes, of any folders. A znode follows the nearest tick or exception at or above its path. */
export interface Selection {
  readonly checked: ReadonlyMap<string, SelectableNode>;
  readonly unchecked: ReadonlyMap<string, SelectableNode>;
  /** Ticks all readable persistent rows of a table whose names the page does not have. Its listing has their versions. */
  readonly all?:
    | {
        readonly path: string;
        readonly listing: string;
        readonly filter: ChildFilter;
        readonly first: ListingRows;
      }
    | undefined;
  /** Set if only Ctrl and Shift made the selection. A plain click then ends it, as in a file manager. */
  readonly isFleeting?: boolean;
  /** Set once the user has turned to another znode, until the next tick. */
  readonly isDismissed?: boolean;
}

export const EMPTY_SELECTION: Selection = { checked: new Map(), unchecked: new Map() };

/** Whether the box of a znode is ticked, by itself or with a folder above it. */
export function hasPath({ checked, unchecked }: Selection, path: string): boolean {
  return checked.has(pathsFromRoot(path).findLast((each) => checked.has(each) || unchecked.has(each)) ?? '');
}

const isInAll = ({ all }: Selection, { facts }: SelectableNode): boolean =>
  all !== undefined && facts?.owner === null;

export function hasRow(selection: Selection, row: SelectableNode): boolean {
  return isInAll(selection, row) ? !selection.unchecked.has(row.path) : hasPath(selection, row.path);
}

/** Whether the keys and the menu of the znode at `path` act on the selection instead. */
export function isInCharge(selection: Selection, path: string): boolean {
  return selection !== EMPTY_SELECTION && (selection.isDismissed !== true || selection.checked.has(path));
}

/** Ticks or unticks rows. */
export function withRows(selection: Selection, rows: readonly SelectableNode[], isOn: boolean): Selection {
  const next = {
    all: selection.all,
    checked: new Map(selection.checked),
    unchecked: new Map(selection.unchecked),
  };
  for (const row of rows) {
    (isOn ? next.unchecked : next.checked).delete(row.path);
    if (!isOn) next.unchecked.set(row.path, row);
    else if (!isInAll(next, row)) next.checked.set(row.path, row);
  }
  // An exception lasts as long as the tick above it.
  for (const [path, row] of next.unchecked)
    if (!isInAll(next, row) && !hasPath(next, parentOf(path))) next.unchecked.delete(path);
  return next;
}

/** Deselects the individually selected children of a folder, which a filter may hide. A selected folder keeps them. */
export function withoutFilterable(selection: Selection, folder: string): Selection {
  const rows = [...selection.checked.values()].filter(({ path }) => parentOf(path) === folder);
  return rows.length === 0 || hasPath(selection, folder) ? selection : withRows(selection, rows, false);
}

export interface SelectionTotal {
  readonly count: number;
  /** Whether the selection may have further descendants that the page has not loaded. */
  readonly isLowerBound: boolean;
}

/** Counts the selected znodes with their descendants, as far as the `listed` rows and their child counts show them. */
export function totalOf(selection: Selection, listed: readonly SelectableNode[]): SelectionTotal {
  if (selection.all !== undefined) return { count: countOf(selection), isLowerBound: false };
  const childCounts = new Map<string, number | undefined>();
  const knownChildren = new Map<string, number>();
  for (const { path, facts } of [...selection.checked.values(), ...selection.unchecked.values(), ...listed]) {
    for (let at = path; at !== '/' && !childCounts.has(at); at = parentOf(at)) {
      childCounts.set(at, undefined);
      knownChildren.set(parentOf(at), (knownChildren.get(parentOf(at)) ?? 0) + 1);
    }
    childCounts.set(path, facts?.children ?? childCounts.get(path));
  }
  let count = 0;
  let isLowerBound = false;
  for (const [path, children] of childCounts) {
    if (!hasPath(selection, path)) continue;
    const unlisted = Math.max(0, (children ?? 0) - (knownChildren.get(path) ?? 0));
    count += 1 + unlisted;
    isLowerBound ||= unlisted > 0 || children === undefined;
  }
  return { count, isLowerBound };
}

/** Counts the znodes that were selected themselves, not through a parent. */
export function countOf({ checked, unchecked, all }: Selection): number {
  if (all === undefined) return checked.size;
  const { matches, ephemeral, unreadable } = all.first;
  return checked.size + matches - ephemeral - unreadable - unchecked.size;
}

/** Returns the size of the selected znodes' own data; NaN if a part of it is unknown. */
export function bytesOf({ checked, unchecked, all }: Selection): number {
  const sum = (rows: Selection['checked']): number =>
    [...rows.values()].reduce((bytes, { facts }) => bytes + (facts?.bytes ?? Number.NaN), 0);
  return sum(checked) + (all === undefined ? 0 : all.first.bytes - sum(unchecked));
}

export function scopeOfSelection({ checked, unchecked, all }: Selection): Scope {
  if (all !== undefined) {
    const [names = [], except = []] = [checked, unchecked].map((rows) => [...rows.keys()].map(nameOf));
    return {
      path: all.path,
      selection: { listing: all.listing, all: all.filter, names, except, asListed: true },
    };
  }
  const marks: SelectionMarks = [...unchecked.keys()].map((path) => ({ path, isTicked: false }));
  for (const { path, facts } of checked.values())
    marks.push({ path, isTicked: true, ...(facts?.revision && { seen: facts.revision }) });
  return { ...scopeOf([...checked.keys()]), marks };
}

/** Returns the scope of an action on one znode. If its box is ticked, that leaves out what is unticked below it. */
export function scopeOfZnode(selection: Selection, path: string): Scope {
  if (selection.all !== undefined || !hasPath(selection, path)) return { path };
  const marks = (scopeOfSelection(selection).marks ?? []).filter((mark) => isWithin(mark.path, path));
  if (marks.length === 0) return { path };
  return { path, marks: selection.checked.has(path) ? marks : [{ path, isTicked: true }, ...marks] };
}
