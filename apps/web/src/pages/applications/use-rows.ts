import { useQueries } from '@tanstack/react-query';
import { useCallback, useRef, useState } from 'react';
import {
  type ApplicationAt,
  PAGE_ROWS,
  type RowsFilter,
  type RowsOf,
  rowsQuery,
} from '../../shared/api/application-page.ts';
import type { LongTableProps } from '../../shared/ui/table/long-table.tsx';
import { useHeldRows } from '../../shared/ui/table/use-held-rows.ts';

export interface Rows<Row> {
  /** For `LongTable`. */
  readonly table: Pick<LongTableProps<Row>, 'rows' | 'error' | 'isBusy' | 'question' | 'rowKey'>;
  /** Number of rows that match the filter; undefined while it is unknown. */
  readonly total: number | undefined;
  /** The first page, from which the widths of the columns follow. */
  readonly first: readonly Row[];
  readonly hold: RowHold;
}

export interface RowHold {
  /** Whether the server's order differs from the one that is held. */
  readonly isBehind: boolean;
  readonly begin: () => void;
  readonly release: () => void;
}

type AnyRow = RowsOf[keyof RowsOf];

/** Identifies a row. One host can run processes in several roles. */
export function keyOf(row: AnyRow): string {
  return 'role' in row
    ? `${row.name}\0${row.role?.en ?? ''}`
    : `${row.name}\0${'part' in row ? row.part : ''}\0${row.path}`;
}

/** Fetches the first page of a table and the pages in view, and refreshes them while the application is live. */
export function useRows<Table extends keyof RowsOf>(
  table: Table,
  of: ApplicationAt,
  filter: RowsFilter,
  isEnabled: boolean,
): Rows<RowsOf[Table]> {
  const question = JSON.stringify([of.at, filter]);
  const [view, setView] = useState({ question, from: 0, to: 0 });
  const onRange = useCallback(
    (fromRow: number, toRow: number) => {
      const [from = 0, to = 0] = [fromRow, Math.max(fromRow, toRow - 1)].map((n) =>
        Math.floor(n / PAGE_ROWS),
      );
      setView((current) =>
        current.question === question && current.from === from && current.to === to
          ? current
          : { question, from, to },
      );
    },
    [question],
  );
  const { from, to } = view.question === question ? view : { from: 0, to: 0 };
  const numbers = [...new Set([0, ...Array.from({ length: to - from + 1 }, (_, nth) => from + nth)])];
  const results = useQueries({
    queries: numbers.map((page) => ({ ...rowsQuery(table, of, filter, page), enabled: isEnabled })),
  });
  const fetched = results.flatMap(({ data }) => data ?? []);
  // Keep the rows of the last filter until those of the next one arrive, so that typing does not flicker.
  const last = useRef(fetched);
  const isLoaded = results[0]?.data !== undefined;
  if (isLoaded) last.current = fetched;
  const error = results.find((each) => each.error !== null)?.error ?? null;
  const pages = isLoaded || error === null ? last.current : [];
  const [first] = pages;
  const offsets = pages.map(({ offset }) => offset);
  const latest = pages.flatMap((page) => page.rows);
  const [isPointedAt, setPointedAt] = useState(false);
  // The table itself holds the rows of a single page.
  const shown = useHeldRows(latest, {
    keyOf,
    inUse: isPointedAt && (first?.total ?? 0) > PAGE_ROWS ? Infinity : -1,
    resetKey: JSON.stringify([question, isLoaded, offsets]),
  }).rows;
  const hold: RowHold = {
    isBehind: latest.some((row, nth) => row !== shown[nth]),
    begin: () => setPointedAt(true),
    release: () => setPointedAt(false),
  };
  const at = (row: number): RowsOf[Table] | undefined => {
    const page = offsets.indexOf(row - (row % PAGE_ROWS));
    return page < 0 ? undefined : shown[page * PAGE_ROWS + (row % PAGE_ROWS)];
  };
  const rows = first && (first.total <= PAGE_ROWS ? first.rows : { count: first.total, at, onRange });
  return {
    table: { rows, error, isBusy: !isLoaded, question, rowKey: keyOf },
    hold,
    total: first?.total,
    first: first?.rows ?? [],
  };
}
