import { SELECTED_NAMES_MAX } from '@vivarium/contract';
import { useRef, useState } from 'react';
import { faultOf } from '../../../shared/http/fault.ts';
import { useFaultText } from '../../../shared/i18n/language.ts';
import type { RowSelection } from '../../../shared/ui/table/types.ts';
import { showToast } from '../../../shared/ui/toast.ts';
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
  /** The start of a range, the selection without that range, and the one with it. */
  const anchor = useRef<{ at: number; path?: string; base: Selection; result: Selection } | null>(null);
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
    onToggle(at, row) {
      if (isBusy || isLocked(row)) return;
      requestId.current += 1;
      select(withRows(selection, [row], !hasRow(selection, row)));
      anchor.current = { at, path: row.path, base: selectionStore.get(), result: selectionStore.get() };
    },
    onRange(from, to) {
      if (anchor.current?.result !== selection)
        anchor.current = { at: from, base: selection, result: selection };
      const { path = '', base } = anchor.current;
      // Other rows may have appeared above the one at which the range starts.
      const index = indexOf(path) < 0 ? anchor.current.at : indexOf(path);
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
