import { type RefObject, useState } from 'react';
import { compareNames } from '../../path.ts';
import { useSize } from '../layout/use-size.ts';
import type { CellValue, Column, CommonProps, Sort } from './types.ts';

export type NamedColumn<Row> = Column<Row> & { readonly id: string };

export interface TableEntry<Row> {
  readonly key: string;
  readonly row: Row;
  /** Position in the rows that the page gave. */
  readonly from: number;
}

export interface TableModel<Row> {
  /** The columns that fit. */
  readonly columns: readonly NamedColumn<Row>[];
  /** Ref for the element whose width decides which columns fit. */
  readonly frame: RefObject<HTMLDivElement | null> | undefined;
  /** The rows that pass the filter, in order. */
  readonly entries: readonly TableEntry<Row>[];
  readonly sort: Sort | undefined;
  readonly sortBy: (id: string) => void;
  readonly filter: string;
  readonly setFilter: (text: string) => void;
}

function compareValues(a: CellValue, b: CellValue): number {
  return typeof a === 'number' && typeof b === 'number' ? a - b : compareNames(String(a), String(b));
}

/** Sorts by a column. In both directions, unknown values come last and equal ones keep their order. */
function sorted<Row>(
  entries: readonly TableEntry<Row>[],
  value: (row: Row) => CellValue,
  sign: 1 | -1,
): TableEntry<Row>[] {
  return entries
    .map((entry) => ({ entry, by: value(entry.row) ?? null }))
    .sort((a, b) => Number(a.by === null) - Number(b.by === null) || sign * compareValues(a.by, b.by))
    .map(({ entry }) => entry);
}

/** Filters and sorts rows. */
export function useTableModel<Row>(props: CommonProps<Row>, rows: readonly Row[]): TableModel<Row> {
  const { rowKey, onSort } = props;
  const columns = props.columns.flatMap((column, index) =>
    column ? [{ id: String(index), ...column }] : [],
  );
  const [frame, size] = useSize<HTMLDivElement>({ width: innerWidth, height: 0 }, { isUrgent: true });
  const [ownSort, setOwnSort] = useState(props.sort);
  const [ownFilter, setFilter] = useState('');
  const sort = onSort === undefined ? ownSort : props.sort;
  const filter = props.filter ?? ownFilter;
  const words = filter.toLowerCase().match(/\S+/g);
  const textOf = (row: Row): string =>
    columns
      .map((column) => (column.searchText ?? column.value)?.(row) ?? '')
      .join('\n')
      .toLowerCase();
  const fits = (text: string): boolean => words?.every((word) => text.includes(word)) ?? true;
  const data = rows
    .map((row, from): TableEntry<Row> => ({ key: String(rowKey?.(row) ?? from), row, from }))
    .filter(({ row }) => words === null || fits(textOf(row)));
  const value = columns.find(({ id }) => id === sort?.by)?.value;
  const desc = sort?.isDescending ?? false;
  return {
    columns: columns.filter(({ hideBelow = 0 }) => size.width >= hideBelow),
    frame: columns.some(({ hideBelow }) => hideBelow !== undefined) ? frame : undefined,
    entries: value === undefined ? data : sorted(data, value, desc ? -1 : 1),
    sort,
    sortBy: (id) => (onSort ?? setOwnSort)({ by: id, isDescending: id === sort?.by && !desc }),
    filter,
    setFilter,
  };
}
