import { useLayoutEffect, useReducer, useRef } from 'react';

export interface HeldRows<Row> {
  readonly rows: readonly Row[];
  /** Number of new rows that wait, because they would move the row in use. */
  readonly waiting: number;
  readonly release: () => void;
}

/**
 * Returns the `latest` rows, except that the `shown` ones stay, in their order. A new row goes before its successor,
 * and is left out if it would move the row at the index `inUse`.
 */
export function withRowInPlace<Row>(
  shown: readonly Row[],
  latest: readonly Row[],
  inUse: number,
  keyOf: (row: Row) => string,
): Row[] {
  const current = new Map(latest.map((row) => [keyOf(row), row]));
  const places = new Map(shown.map((row, index) => [keyOf(row), index]));
  const before = new Map<number, Row[]>();
  let successor = shown.length;
  for (const row of latest.toReversed()) {
    successor = places.get(keyOf(row)) ?? successor;
    if (places.has(keyOf(row)) || successor <= inUse) continue;
    if (!before.has(successor)) before.set(successor, []);
    before.get(successor)?.unshift(row);
  }
  return shown
    .flatMap((row, index) => [...(before.get(index) ?? []), current.get(keyOf(row)) ?? row])
    .concat(before.get(shown.length) ?? []);
}

export interface HoldOptions<Row> {
  readonly keyOf: (row: Row) => string;
  /** Index of the last row that must not move: -1 for none, Infinity for all. */
  readonly inUse: number;
  /** The hold starts over when this changes, as it should with the filter or the sort order. */
  readonly resetKey?: string;
  /** Removes rows that are gone, for tables that cannot mark them. */
  readonly dropsRemoved?: boolean;
}

export const pathOf = ({ path }: { readonly path: string }): string => path;

/** Keeps loaded rows in place while one is in use. Their content stays live. */
export function useHeldRows<Row>(
  latest: readonly Row[],
  { keyOf, inUse, resetKey = '', dropsRemoved }: HoldOptions<Row>,
): HeldRows<Row> {
  const rendered = useRef<{ readonly rows: readonly Row[]; readonly resetKey: string } | null>(null);
  const [, rerender] = useReducer((count: number) => count + 1, 0);
  let rows = inUse >= 0 && rendered.current?.resetKey === resetKey ? rendered.current.rows : latest;
  let waiting = 0;
  if (rows !== latest) {
    const keys = new Set(latest.map(keyOf));
    const isPresent = (row: Row): boolean => keys.has(keyOf(row));
    const shown = dropsRemoved ? rows.filter(isPresent) : rows;
    const next = withRowInPlace(shown, latest, Math.min(inUse, shown.length - 1), keyOf);
    // Return the same array while nothing changes, because callers memoize on it.
    if (next.length !== rows.length || next.some((row, index) => row !== rows[index])) rows = next;
    waiting = latest.length - rows.filter(isPresent).length;
  }
  useLayoutEffect(() => {
    rendered.current = { rows, resetKey };
  });
  const release = (): void => {
    rendered.current = null;
    rerender();
  };
  return { rows, waiting, release };
}
