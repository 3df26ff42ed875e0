import { type KeyboardEvent, type PointerEvent, useEffect, useRef, useState } from 'react';
import { sourceHas } from '../../../shared/source.ts';
import { useStore } from '../../../shared/store.ts';
import { drafts, edited } from '../../../shared/stores/drafts.ts';
import { live, useLive } from '../../../shared/stores/live.ts';
import { draftOver } from '../../../shared/stores/row-edits.ts';
import { treePlace } from '../../../shared/stores/tree-place.ts';
import { writeBlockOf } from '../../../shared/stores/write-block.ts';
import { takesLetters } from '../../../shared/ui/letter-keys.ts';
import { LongTable, type LongTableProps, type PagedRows } from '../../../shared/ui/table/long-table.tsx';
import type { Column } from '../../../shared/ui/table/table.tsx';
import type { Cursor } from '../../../shared/ui/table/use-cursor.ts';
import { useIsPhone } from '../../../shared/ui/use-is-phone.ts';
import { usePastMoment } from '../../../shared/url/past-moment.ts';
import { rowMenu } from '../actions/asked.ts';
import { useActionKeys } from '../actions/use-action-keys.ts';
import { useChildrenTexts } from '../children/en.ts';
import { chosenView } from '../node/value/chosen-views.ts';
import { leaveSelection, selected } from '../selection/selected.ts';
import { isInCharge } from '../selection/selection.ts';
import { actionOfKey } from '../tree-keys.ts';
import { CellInput, keepTyped, type OpenCell } from './cell-input.tsx';
import { useFactColumns } from './fact-columns.tsx';
import css from './sheet.module.css';
import { type SheetRow, storedOf } from './sheet-row.ts';
import { type PickSource, usePicking } from './use-picking.ts';
import { ValueCell } from './value-cell.tsx';

/** This many tables keep their scroll position. */
const KEPT_TABLES_MAX = 30;

interface SheetProps extends Omit<LongTableProps<SheetRow>, 'columns'> {
  readonly rows: PagedRows<SheetRow> | undefined;
  readonly question: string;
  readonly name: Column<SheetRow>;
  /** The ids of further columns. */
  readonly facts: readonly unknown[];
  /** The text to mark in the values. */
  readonly mark?: string;
  readonly picking: PickSource;
  readonly onOpen: (row: SheetRow) => void;
  /** Receives the index of the last row that is pointed at, edited or has its menu open; -1 if there is none. */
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
  const runKey = useActionKeys();
  const [cell, setCell] = useState<OpenCell | null>(null);
  const [pointed, setPointed] = useState(-1);
  const inUse = Math.max(pointed, indexOf(cell?.path), indexOf(useStore(rowMenu, (now) => now?.path)));
  useEffect(() => onUse(inUse), [onUse, inUse]);
  useEffect(() => {
    // React reports no leave if the element under the pointer was just removed, as the field of a cell is.
    const onOver = ({ target }: Event) => (target as Element).closest('[data-sheet]') ?? setPointed(-1);
    document.body.addEventListener('pointerover', onOver);
    return () => document.body.removeEventListener('pointerover', onOver);
  }, []);
  const canWrite = useLive((now) => writeBlockOf(now) === null) && sourceHas('writes') && !isPast;
  const focus = (): void => cursor.current?.grid.current?.focus({ preventScroll: true });
  /** Opens the cell of a row, and returns whether it has one. `typed` replaces its text. */
  const begin = (row: SheetRow, typed?: string): boolean => {
    const opened = canWrite ? editOf(row) : null;
    if (opened === null) return false;
    // A cell that was scrolled out of view is still open.
    const next =
      cell?.path === row.path
        ? { ...cell, text: cell.text + (typed ?? '') }
        : { path: row.path, opened, text: typed ?? opened.text };
    if (typed !== undefined) keepTyped(row, next);
    leaveSelection();
    setCell(next);
    cursor.current?.moveTo(indexOf(row.path));
    return true;
  };
  const onStep = (by: number): void => {
    const to = indexOf(cell?.path) + by;
    const row = by === 0 ? undefined : rows?.at(to);
    focus();
    setCell(null);
    if (row !== undefined) cursor.current?.moveTo(to);
  };
  const onKey = (event: KeyboardEvent, row: SheetRow): void => {
    // Del would act on one row instead of the many that are still being read.
    if (selection.isPending) return;
    const { key, shiftKey: shift } = event;
    const ctrl = event.ctrlKey || event.metaKey;
    const action = actionOfKey({ key, ctrl, shift });
    const typed = !ctrl && key.length === 1 && !(key === '?' && takesLetters(event.target)) ? key : undefined;
    // The browser then pastes into the cell, or composes there.
    if ((ctrl && key === 'v') || key === 'Process') begin(row);
    if (action !== undefined) runKey(action, row.path);
    else if ((key !== 'ArrowRight' && typed === undefined) || !begin(row, typed)) return;
    event.preventDefault();
    event.stopPropagation();
  };
  const point = ({ target, pointerType }: PointerEvent): void => {
    if (pointerType !== 'touch' && target instanceof Element)
      setPointed(Number(target.closest('tr')?.dataset.index ?? -1));
  };
  const value: Column<SheetRow> = {
    id: 'value',
    head: t('column.value'),
    ...(useIsPhone() && { width: 180 }),
    cell: (row) =>
      cell?.path === row.path ? (
        <CellInput {...{ row, cell, onStep }} onChange={setCell} />
      ) : (
        <ValueCell
          {...{ row, mark }}
          isEditable={canWrite && editOf(row) !== null}
          onPick={() => begin(row) || onOpen(row)}
        />
      ),
  };
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: observes the events of the table inside.
    <div
      className={css.sheet}
      data-sheet
      // A cell that was scrolled out of view must not take the focus when it returns.
      onBlur={({ currentTarget, relatedTarget }) => {
        if (document.hasFocus() && !currentTarget.contains(relatedTarget)) setCell(null);
      }}
      onPointerMove={point}
      onPointerOver={pointed < 0 ? undefined : point}
      onPointerLeave={() => setPointed(-1)}
      // A button in a row may be gone after its click, so the table keeps the focus.
      onClickCapture={({ target }) => target instanceof Element && target.closest('tbody button') && focus()}
    >
      <LongTable<SheetRow>
        {...table}
        columns={[name, value, ...useFactColumns([...facts, 'changed'])]}
        rowKey={({ path }) => path}
        cursorRef={cursor}
        isUneven={useStore(edited, ({ size }) => size > 0) || cell !== null}
        isBusy={table.isBusy === true || selection.isPending}
        scroll={keptScroll(table.question)}
        {...(!isPast && {
          selection,
          onKey,
          onMenu: (row, at) =>
            rowMenu.set({
              at,
              path: row.path,
              isOfSelection: selection.has(row) && isInCharge(selected.get(), row.path),
              facts: row.facts,
            }),
        })}
      />
    </div>
  );
}

/** Returns the edit with which the cell of a row opens; null if the value needs the editor. */
function editOf(row: SheetRow): OpenCell['opened'] | null {
  const stored = storedOf(row);
  const draft = drafts.get(row.path);
  if (draft !== undefined) return draft.isInRow && !draft.text.includes('\n') ? draft : null;
  const isFolder = row.facts?.bytes === 0 && row.facts.children > 0;
  if (stored?.text == null || isFolder || chosenView(row.path) !== undefined) return null;
  return writeBlockOf(live.get(), 'edit', [row.path]) === null ? draftOver(stored, stored.text) : null;
}

function keptScroll(table: string): NonNullable<LongTableProps<SheetRow>['scroll']> {
  return {
    get first() {
      return new Map(treePlace.get('tables')).get(table) ?? 0;
    },
    onTop(at) {
      const others = treePlace.get('tables')?.filter(([each]) => each !== table) ?? [];
      treePlace.set('tables', [...others.slice(1 - KEPT_TABLES_MAX), [table, at]]);
    },
  };
}
