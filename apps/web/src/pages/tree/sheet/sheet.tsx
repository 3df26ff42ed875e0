// The table that shows a znode's children or the results of a search. It works like a spreadsheet: rows can be
// selected, and short values can be edited in place. `LongTable` renders and scrolls the rows; this component adds the
// columns, the selection and the editing.
//
// - The cursor is the keyboard position: a row, and either its name or its value.
// - The open cell is the one value that is being edited (see cell-input.tsx).
// - Picking means selecting rows for a bulk action. It is independent of the cursor.
// - Facts are the additional columns, such as the time of the last change.
//
// For example, clicking the value of /app/timeout opens its cell, and typing creates a draft that is written when the
// user saves. Clicking a multiline value opens the znode instead, because a cell holds only one line.

import { type MouseEvent, type PointerEvent, useEffect, useRef, useState } from 'react';
import { useStore } from '../../../shared/store.ts';
import { useIsPhone } from '../../../shared/ui/layout/use-is-phone.ts';
import { LongTable, type LongTableProps, type PagedRows } from '../../../shared/ui/table/long-table.tsx';
import type { Column } from '../../../shared/ui/table/table.tsx';
import type { Cursor } from '../../../shared/ui/table/use-cursor.ts';
import { usePastMoment } from '../../../shared/url/past-moment.ts';
import { rowMenu } from '../actions/pending-action.ts';
import { useChildrenTexts } from '../children/en.ts';
import { selectionStore } from '../selection/selected.ts';
import { isInCharge } from '../selection/selection.ts';
import { CellInput } from './cell-input.tsx';
import { useFactColumns } from './fact-columns.tsx';
import { useReportListedEdits } from './listed-edits.ts';
import css from './sheet.module.css';
import type { SheetRow } from './sheet-row.ts';
import { tablePlace } from './table-place.ts';
import { useCells } from './use-cells.ts';
import { type PickSource, usePicking } from './use-picking.ts';
import { ValueCell } from './value-cell.tsx';

interface SheetProps extends Omit<LongTableProps<SheetRow>, 'columns'> {
  readonly rows: PagedRows<SheetRow> | undefined;
  /** Identifies the listing or search. The scroll position is remembered under this key. */
  readonly question: string;
  readonly name: Column<SheetRow>;
  /** The IDs of the additional columns. */
  readonly facts: readonly unknown[];
  /** The text to highlight in the values. */
  readonly mark?: string;
  readonly picking: PickSource;
  readonly onOpen: (row: SheetRow) => void;
  /**
   * Receives the highest index among the rows that are hovered, being edited or showing a menu; -1 if there are none.
   */
  readonly onUse: (index: number) => void;
}

/** The table of znodes, for a folder and for a search. Its rows can be selected, and their values edited in place. */
export function Sheet({ name, facts, mark = '', picking, onUse, ...table }: SheetProps) {
  const t = useChildrenTexts();
  const { rows, onOpen } = table;
  const isPast = usePastMoment() !== null;
  const cursor = useRef<Cursor<SheetRow>>(null);
  const indexOf = (path = ''): number => rows?.indexOf?.(path) ?? -1;
  const selection = usePicking(picking, table.isBusy === true, indexOf);
  const cells = useCells(rows, cursor);
  const { cell, setCell, column } = cells;
  useReportListedEdits(rows);
  /** The path of the hovered row, or its index while it is loading. */
  const [pointed, setPointed] = useState<string | number>(-1);
  const pointedAt = typeof pointed === 'number' ? pointed : indexOf(pointed);
  const inUse = Math.max(pointedAt, indexOf(cell?.path), indexOf(useStore(rowMenu, (state) => state?.path)));
  useEffect(() => onUse(inUse), [onUse, inUse]);
  useEffect(() => {
    // React fires no `pointerleave` if the hovered element was just removed, as happens when a cell's input closes.
    const onOver = ({ target }: Event) => (target as Element).closest('[data-sheet]') ?? setPointed(-1);
    document.body.addEventListener('pointerover', onOver);
    return () => document.body.removeEventListener('pointerover', onOver);
  }, []);
  const onClick = ({ target }: MouseEvent): void => {
    if (!(target instanceof Element) || !target.closest('tbody') || target.closest('textarea')) return;
    setCell(null);
    cells.setColumn(target.closest('td')?.querySelector('[data-value]') ? 'value' : 'name');
    // A button in a row may be gone after its click, so the table keeps the focus.
    if (target.closest('button')) cursor.current?.grid.current?.focus({ preventScroll: true });
  };
  const point = ({ target, pointerType }: PointerEvent): void => {
    if (pointerType === 'touch' || !(target instanceof Element)) return;
    const index = Number(target.closest('tr')?.dataset.index ?? -1);
    setPointed(rows?.at(index)?.path ?? index);
  };
  const isPhone = useIsPhone();
  const factColumns = useFactColumns(isPhone ? facts : [...facts, 'changed']);
  const value: Column<SheetRow> = {
    id: 'value',
    head: t('column.value'),
    className: css.value,
    width: isPhone && factColumns.length > 0 ? 156 : undefined,
    cell: (row) => (
      <ValueCell
        {...{ row, mark }}
        canWrite={cells.canWrite(row)}
        onPick={(pointed) => cells.open(row, pointed) || onOpen(row)}
      >
        {cell?.path === row.path && <CellInput {...{ row, cell }} onStep={cells.step} onChange={setCell} />}
      </ValueCell>
    ),
  };
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: observes the events of the table inside.
    <div
      className={css.sheet}
      data-sheet
      data-column={column}
      // A cell that was scrolled out of view must not take the focus when it returns.
      onBlur={({ currentTarget, relatedTarget }) => {
        if (document.hasFocus() && !currentTarget.contains(relatedTarget)) setCell(null);
      }}
      onKeyDownCapture={({ target, key, ctrlKey, metaKey }) => {
        if (/^(Arrow|Page|Home|End)/.test(key)) cells.onMove();
        const isTyping = (key.length === 1 || key === 'Shift') && !ctrlKey && !metaKey;
        if (target instanceof HTMLTableElement && !isTyping) setCell(null);
      }}
      onPointerDownCapture={cells.onMove}
      onPointerMove={point}
      onPointerOver={pointed === -1 ? undefined : point}
      onPointerLeave={() => setPointed(-1)}
      onClickCapture={onClick}
    >
      <LongTable<SheetRow>
        {...table}
        columns={[name, value, ...factColumns]}
        rowKey={({ path }) => path}
        cursorRef={cursor}
        // Text that was meant for a deleted znode must not go into the next one.
        onCursorLost={() => cells.setColumn('name')}
        onOpen={(row) => (column === 'value' && cells.open(row)) || onOpen(row)}
        isBusy={table.isBusy === true || selection.isPending}
        place={table.place ?? tablePlace(table.question)}
        {...(!isPast && {
          selection,
          // Ignore keys while the selection is loading. Otherwise, Delete would act on one row instead of all selected
          // rows.
          onKey: (event, row) => selection.isPending || cells.onKey(event, row),
          onMenu: (row, at) =>
            rowMenu.set({
              at,
              path: row.path,
              isOfSelection: selection.has(row) && isInCharge(selectionStore.get(), row.path),
              facts: row.facts,
            }),
        })}
      />
    </div>
  );
}
