import type { ChildFilter, ChildSelection, ListingRow, ListingRows } from '@vivarium/contract';

/** Selected children. Each map gives the data size by name. */
export interface Selection {
  /** Whether all persistent matches are selected, except those in `left`. */
  readonly isAll: boolean;
  readonly left: ReadonlyMap<string, number>;
  readonly picked: ReadonlyMap<string, number>;
}

export const NOTHING: Selection = { isAll: false, left: new Map(), picked: new Map() };
export const ALL: Selection = { ...NOTHING, isAll: true };

const isInAll = ({ isAll }: Selection, { facts }: ListingRow): boolean => isAll && facts?.owner === null;

export function isSelected(selection: Selection, row: ListingRow): boolean {
  return isInAll(selection, row) ? !selection.left.has(row.name) : selection.picked.has(row.name);
}

/** Selects or deselects rows. Unreadable ones cannot be selected. */
export function withRows(selection: Selection, rows: readonly ListingRow[], isOn: boolean): Selection {
  const [left, picked] = [new Map(selection.left), new Map(selection.picked)];
  for (const row of rows) {
    if (row.facts === null) continue;
    const [names, isNamed] = isInAll(selection, row) ? [left, !isOn] : [picked, isOn];
    if (isNamed) names.set(row.name, row.facts.bytes);
    else names.delete(row.name);
  }
  return { isAll: selection.isAll, left, picked };
}

/** Returns the number of selected children and the size of their own data. */
export function sizeOf({ isAll, left, picked }: Selection, all: ListingRows): { n: number; bytes: number } {
  const sum = (sizes: ReadonlyMap<string, number>) => [...sizes.values()].reduce((a, b) => a + b, 0);
  return {
    n: picked.size + (isAll ? all.matches - all.ephemeral - all.unreadable - left.size : 0),
    bytes: sum(picked) + (isAll ? all.bytes - sum(left) : 0),
  };
}

export function bodyOf(
  { isAll, left, picked }: Selection,
  listing: string,
  filter: ChildFilter,
): ChildSelection {
  return { listing, names: [...picked.keys()], ...(isAll && { all: filter, except: [...left.keys()] }) };
}
