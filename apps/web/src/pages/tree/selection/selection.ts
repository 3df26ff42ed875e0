import type { ChildFilter, ListingRow, ListingRows } from '@vivarium/contract';
import { type Scope, scopeOf } from '../../../shared/jobs/scope.ts';
import { joinPath, nameOf } from '../../../shared/path.ts';

/** The size of each znode's data by path; NaN if it is unknown. */
type Sizes = ReadonlyMap<string, number>;

/** The rows of a table of children, of which the page may have only the first. */
export interface Listed {
  readonly path: string;
  readonly listing: string;
  readonly filter: ChildFilter;
  readonly first: ListingRows;
}

/** The selected znodes, of any folders. */
export interface Selection {
  readonly picked: Sizes;
  /** All readable persistent rows of a table, except those in `left`. `picked` then has only rows of that table. */
  readonly all?: Listed & { readonly left: Sizes };
  /** The filtered table in which all of `picked` were ticked. A delete spares those that have changed since its listing. */
  readonly from?: Pick<Listed, 'path' | 'listing'> | undefined;
  /** Set if only Ctrl and Shift made the selection. A plain click then ends it, as in a file manager. */
  readonly isFleeting?: boolean;
  /** Set once the user has turned to another znode, until the next tick. */
  readonly isLeft?: boolean;
}

export interface Selectable {
  readonly path: string;
  readonly bytes: number;
}

export const NOTHING: Selection = { picked: new Map() };

const isPersistent = ({ facts }: ListingRow): boolean => facts?.owner === null;
const isLoaded = ({ first }: Listed): boolean => first.rows.length === first.matches;

/** Whether a znode is known to be selected. Only its table can say so of a later row in `all`. */
export function hasPath({ picked, all }: Selection, path: string): boolean {
  if (all === undefined || picked.has(path)) return picked.has(path);
  return (
    !all.left.has(path) &&
    all.first.rows.some((row) => isPersistent(row) && joinPath(all.path, row.name) === path)
  );
}

/** Whether the keys and the menu of the znode at `path` act on the selection instead. */
export function isInCharge(selection: Selection, path: string): boolean {
  return selection !== NOTHING && (selection.isLeft !== true || hasPath(selection, path));
}

export function hasRow({ picked, all }: Selection, folder: string, row: ListingRow): boolean {
  const path = joinPath(folder, row.name);
  return all?.path === folder && isPersistent(row) ? !all.left.has(path) : picked.has(path);
}

/** Returns a selection that needs no table. It is empty if the page does not know all selected names. */
export function byPaths(selection: Selection): Selection {
  const { all, picked } = selection;
  if (all === undefined) return selection.from ? { ...selection, from: undefined } : selection;
  if (!isLoaded(all)) return NOTHING;
  const rows = all.first.rows.filter((row) => hasRow(selection, all.path, row));
  return { ...withRows({ picked }, all.path, rows, true), isLeft: selection.isLeft === true };
}

export function withPaths(selection: Selection, znodes: readonly Selectable[], isOn: boolean): Selection {
  const picked = new Map(byPaths(selection).picked);
  for (const { path, bytes } of znodes) {
    if (isOn) picked.set(path, bytes);
    else picked.delete(path);
  }
  return { picked };
}

/** Selects or deselects rows of the table. Unreadable ones cannot be selected. */
export function withRows(
  selection: Selection,
  folder: string,
  rows: readonly ListingRow[],
  isOn: boolean,
): Selection {
  const { all } = selection;
  const [left, picked] = [new Map(all?.left), new Map(selection.picked)];
  for (const row of rows) {
    const [sizes, isNamed] = all !== undefined && isPersistent(row) ? [left, !isOn] : [picked, isOn];
    if (!isNamed) sizes.delete(joinPath(folder, row.name));
    else if (row.facts !== null) sizes.set(joinPath(folder, row.name), row.facts.bytes);
  }
  return { picked, ...(all && { all: { ...all, left } }) };
}

/** Selects all persistent rows of a table. Other znodes stay selected if the page knows the names of all rows. */
export function withAll(selection: Selection, listed: Listed): Selection {
  const rows = listed.first.rows.filter(isPersistent);
  const joined = withRows(byPaths(selection), listed.path, rows, true);
  if (isLoaded(listed) && joined.picked.size > rows.length) return joined;
  return { ...NOTHING, all: { ...listed, left: new Map() } };
}

export function countOf({ picked, all }: Selection): number {
  if (all === undefined) return picked.size;
  const { matches, ephemeral, unreadable } = all.first;
  return picked.size + matches - ephemeral - unreadable - all.left.size;
}

/** Returns the size of the selected znodes' own data; NaN if a part of it is unknown. */
export function bytesOf({ picked, all }: Selection): number {
  const sum = (sizes: Sizes): number => [...sizes.values()].reduce((a, b) => a + b, 0);
  return sum(picked) + (all === undefined ? 0 : all.first.bytes - sum(all.left));
}

export function scopeOfSelection({ picked, all, from }: Selection): Scope {
  const namesOf = (sizes: Sizes): string[] => [...sizes.keys()].map(nameOf);
  if (from !== undefined)
    return { path: from.path, selection: { listing: from.listing, names: namesOf(picked) } };
  if (all === undefined) return scopeOf([...picked.keys()]);
  const { path, listing, filter, left } = all;
  return { path, selection: { listing, names: namesOf(picked), all: filter, except: namesOf(left) } };
}
