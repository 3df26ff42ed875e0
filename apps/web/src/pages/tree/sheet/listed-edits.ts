import { useEffect } from 'react';
import { createStore, useStore } from '../../../shared/store.ts';
import { editedPaths } from '../../../shared/stores/drafts.ts';
import type { PagedRows } from '../../../shared/ui/table/long-table.tsx';
import type { SheetRow } from './sheet-row.ts';

/** The paths of the unsaved changes that have a row in the open table. */
export const listedEdits = createStore<readonly string[]>([]);

export function useReportListedEdits(rows: PagedRows<SheetRow> | undefined): void {
  const paths = useStore(editedPaths, (state) => state);
  useEffect(() => {
    listedEdits.set([...paths].filter((path) => (rows?.indexOf?.(path) ?? -1) >= 0));
    return () => listedEdits.set([]);
  }, [paths, rows]);
}
