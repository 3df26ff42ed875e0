import { SELECTED_NAMES_MAX } from '@vivarium/contract';
import { useRef, useState } from 'react';
import { faultOf } from '../../../shared/http/fault.ts';
import { useFaultText } from '../../../shared/i18n/language.ts';
import { showToast } from '../../../shared/ui/overlays/toast.ts';
import type { RowSelection } from '../../../shared/ui/table/types.ts';
import { useNodeTexts } from '../en.ts';
import { selectionStore, useSelection, useSetSelection } from '../selection/selected.ts';
import { EMPTY_SELECTION, hasRow, type Selection, withRows } from '../selection/selection.ts';
import type { SheetRow } from './sheet-row.ts';

export interface PickSource extends Pick<RowSelection<SheetRow>, 'label' | 'allLabel'> {
  readonly isAll: boolean;
  /** Returns the rows from one index to another, with the versions of their znodes. */
  readonly read: (low: number, high: number) => Promise<readonly SheetRow[]>;
  readonly withAll: (base: Selection) => Promise<Selection>;
}

interface RangeAnchor {
  /** The row at which the range starts, and its distance from the cursor. */
  readonly path: string | undefined;
  offset: number;
  /** The selection without the range, and the one with it. */
  readonly base: Selection;
  result: Selection;
}

export const isLocked = ({ path, facts, isDeleted }: SheetRow): boolean =>
  path === '/' || !facts || !!isDeleted;

/** Selects rows one by one, as a range or all at once, which may include rows that are not loaded. */
export function usePicking(
  { isAll, read, withAll, ...labels }: PickSource,
  isBusy: boolean,
  indexOf: (path: string) => number,
): RowSelection<SheetRow> & { readonly isPending: boolean } {
  const t = useNodeTexts();
  const selection = useSelection();
  const select = useSetSelection();
  const faultText = useFaultText();
  const anchor = useRef<RangeAnchor | null>(null);
  const [reads, setReads] = useState(0);
  const requestId = useRef(0);
  const pick = async (made: () => Promise<Selection>): Promise<void> => {
    if (isBusy) return;
    const mine = ++requestId.current;
    setReads((n) => n + 1);
    const next = await made().catch((error: unknown) => void showToast(faultText(faultOf(error)).meaning));
    setReads((n) => n - 1);
    if (next === undefined || requestId.current !== mine) return;
    select(next);
    if (anchor.current) anchor.current.result = selectionStore.get();
  };
  return {
    ...labels,
    isPending: reads > 0,
    all: selection === EMPTY_SELECTION ? 'none' : isAll ? 'all' : 'some',
    has: (row) => hasRow(selection, row),
    isLocked,
    onToggle(_, row) {
      if (isBusy || isLocked(row)) return;
      requestId.current += 1;
      select(withRows(selection, [row], !hasRow(selection, row)));
      anchor.current = {
        path: row.path,
        offset: 0,
        base: selectionStore.get(),
        result: selectionStore.get(),
      };
    },
    onRange(from, to, rows) {
      if (anchor.current?.result !== selection) {
        const path = rows().at(from <= to ? 0 : -1)?.path;
        const isLoaded = indexOf(path ?? '') === from;
        anchor.current = { path: isLoaded ? path : undefined, offset: 0, base: selection, result: selection };
      }
      const { path = '', offset, base } = anchor.current;
      // Other rows may have appeared above the one at which the range starts.
      const index = indexOf(path) < 0 ? Math.max(0, from + offset) : indexOf(path);
      anchor.current.offset = index - to;
      if (Math.abs(to - index) >= SELECTED_NAMES_MAX)
        return showToast(t('selection.tooMany', { n: SELECTED_NAMES_MAX }));
      void pick(async () =>
        withRows(
          base,
          (await read(Math.min(index, to), Math.max(index, to))).filter((row) => !isLocked(row)),
          true,
        ),
      );
    },
    onRangeEnd() {
      anchor.current = null;
    },
    onAll(isOn) {
      anchor.current = null;
      void pick(async () => (isOn ? withAll(selection) : EMPTY_SELECTION));
    },
  };
}
