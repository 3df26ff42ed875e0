import { useId, useLayoutEffect, useMemo } from 'react';
import { createStore, useStore } from '../../../shared/store.ts';
import { useNodeTexts } from '../en.ts';
import { selectionStore, useSelection } from './selected.ts';
import { countOf, EMPTY_SELECTION, type SelectableNode, totalOf } from './selection.ts';

type ListedRow = SelectableNode & { readonly isDeleted?: boolean };

/** The rows of each tree and table on the page; empty while nothing is selected. */
const lists = createStore<Readonly<Record<string, readonly ListedRow[]>>>({});

/** Includes these rows in the selection's count if they are selected through a parent. */
export function useListedRows(rows: readonly ListedRow[]): void {
  const id = useId();
  const hasSelection = useStore(selectionStore, (state) => state !== EMPTY_SELECTION);
  useLayoutEffect(() => {
    if (!hasSelection) return;
    lists.set({ ...lists.get(), [id]: rows });
    return () => {
      const { [id]: _removed, ...others } = lists.get();
      lists.set(others);
    };
  }, [id, rows, hasSelection]);
}

/** Returns the selection's label, such as "4 selected", and how many of those are selected through a parent. */
export function useSelectionCount(): { readonly label: string; readonly inherited: number } {
  const t = useNodeTexts();
  const selection = useSelection();
  const listed = useStore(lists, (state) => state);
  const { count, isLowerBound } = useMemo(() => {
    const rows = Object.values(listed).flatMap((list) => list.filter((row) => !row.isDeleted));
    return totalOf(selection, rows);
  }, [selection, listed]);
  return {
    label: t(isLowerBound ? 'selection.atLeast' : 'selection.count', { n: count }),
    inherited: count - countOf(selection),
  };
}
