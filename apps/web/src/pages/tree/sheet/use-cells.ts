import { type KeyboardEvent, type RefObject, useEffect, useRef, useState } from 'react';
import { withoutLineEnd } from '../../../shared/line-end.ts';
import { sourceHas } from '../../../shared/source.ts';
import { useWriteDisabledReason, writeDisabledReason } from '../../../shared/stores/disabled-reason.ts';
import { drafts, editedPaths } from '../../../shared/stores/drafts.ts';
import { streamStore } from '../../../shared/stores/stream-store.ts';
import { isAltCharacter } from '../../../shared/ui/keyboard/is-typing.ts';
import { allowsLetterShortcuts } from '../../../shared/ui/keyboard/letter-keys.ts';
import { dismissToast, showToast, type Toast, toast } from '../../../shared/ui/overlays/toast.ts';
import type { PagedRows } from '../../../shared/ui/table/long-table.tsx';
import type { Cursor } from '../../../shared/ui/table/use-cursor.ts';
import { usePastMoment } from '../../../shared/url/past-moment.ts';
import { useActionKeys } from '../actions/use-action-keys.ts';
import { useChildrenTexts } from '../children/en.ts';
import { useDiscardDrafts } from '../save/use-discard.ts';
import { leaveSelection } from '../selection/selected.ts';
import { actionOfKey, type KeyAction } from '../tree-keys.ts';
import { cellDraftOf } from './cell-draft.ts';
import { keepTyped, type OpenCell } from './cell-input.tsx';
import type { SheetRow } from './sheet-row.ts';
import { useCopyValue } from './use-copy-value.ts';
import { clearDraggedText, hasDraggedText, type PointedText } from './use-text-drag.ts';

type CursorColumn = 'name' | 'value';

interface Cells {
  readonly column: CursorColumn;
  readonly setColumn: (column: CursorColumn) => void;
  readonly cell: OpenCell | null;
  readonly setCell: (cell: OpenCell | null) => void;
  readonly canWrite: (row: SheetRow) => boolean;
  /** Opens the cell of a row, and returns whether it has one. */
  readonly open: (row: SheetRow, pointed?: PointedText | null) => boolean;
  /** Closes the cell, and moves the cursor by this many rows. */
  readonly step: (by: number) => void;
  /** Reports that the user has moved the cursor, so that Ctrl+Z applies to its row. */
  readonly onMove: () => void;
  readonly onKey: (event: KeyboardEvent, row: SheetRow) => void;
}

/** Holds the cursor's column and the open cell of a table, and handles the keys that act on them. */
export function useCells(
  rows: PagedRows<SheetRow> | undefined,
  cursor: RefObject<Cursor<SheetRow> | null>,
): Cells {
  const t = useChildrenTexts();
  const runKey = useActionKeys();
  const copyValue = useCopyValue();
  const discard = useDiscardDrafts();
  // Start on the name, so that stray typing after a navigation changes no value.
  const [column, setColumn] = useState<CursorColumn>('name');
  const [cell, setCell] = useState<OpenCell | null>(null);
  /** The edit that the cursor has just left by closing its cell. */
  const justEdited = useRef<string | null>(null);
  const hint = useRef<Toast | null>(null);
  useEffect(() => () => dismissToast(hint.current), []);
  const showHint = (text: string): void => {
    showToast(text);
    hint.current = toast.get();
  };
  const onMove = (): void => {
    justEdited.current = null;
    clearDraggedText();
  };
  const isWritable = usePastMoment() === null && sourceHas('writes');
  const disabledReason = useWriteDisabledReason();
  const outsideRoleReason = useWriteDisabledReason('edit', '/');
  const indexOf = (path = ''): number => rows?.indexOf?.(path) ?? -1;
  const canWrite = ({ path }: SheetRow): boolean =>
    isWritable && writeDisabledReason(streamStore.get(), 'edit', [path]) === null;
  const open = (row: SheetRow, pointed?: PointedText | null, typed?: string): boolean => {
    const opened = cellDraftOf(row);
    if (typeof opened === 'string' || !canWrite(row)) return false;
    // A cell that was scrolled out of view is still open.
    const current =
      cell?.path === row.path
        ? cell
        : {
            path: row.path,
            opened,
            hadDraft: opened === drafts.get(row.path),
            isTyped: false,
            text: withoutLineEnd(opened.text),
          };
    const retained = current.isTyped ? current.text : '';
    const next =
      typed === undefined ? { ...current, pointed } : { ...current, isTyped: true, text: retained + typed };
    if (typed !== undefined) keepTyped(row, next);
    dismissToast(hint.current);
    onMove();
    leaveSelection();
    setCell(next);
    cursor.current?.moveTo(indexOf(row.path));
    return true;
  };
  const openOrExplain = (row: SheetRow, typed?: string): void => {
    const reason = cellDraftOf(row);
    if (!isWritable) showToast(t('cell.readOnly'));
    else if (!canWrite(row)) showToast(disabledReason ?? outsideRoleReason ?? t('cell.readOnly'));
    else if (column === 'name') showHint(t('cell.name'));
    else if (typeof reason === 'string') showHint(t(`cell.${reason}`));
    else open(row, null, typed);
  };
  const discardEdit = (row: SheetRow): void => {
    const paths = [...editedPaths.get()].filter((path) => indexOf(path) >= 0);
    if (paths.length === 0) return;
    const path =
      justEdited.current !== null && indexOf(justEdited.current) >= 0 ? justEdited.current : row.path;
    if (!paths.includes(path)) showHint(t('edit.none'));
    else discard(path);
    cursor.current?.moveTo(indexOf(path));
  };
  const runAction = (action: KeyAction, row: SheetRow): void => {
    if (column === 'value' && action === 'copy') void copyValue(row);
    else runKey(action, row.path);
  };
  const onKey = (event: KeyboardEvent, row: SheetRow): void => {
    const { key, shiftKey: shift } = event;
    const ctrl = (event.ctrlKey || event.metaKey) && !isAltCharacter(event.nativeEvent);
    const action = actionOfKey({ key, ctrl, shift });
    if (action === 'copy' && hasDraggedText()) return;
    const isHelp = column === 'name' && key === '?' && allowsLetterShortcuts(event.target);
    const isCharacter = !ctrl && [...key].length === 1 && !isHelp;
    // The browser then pastes into the cell, or composes there.
    if ((ctrl && key === 'v') || key === 'Process' || key === 'Dead') openOrExplain(row);
    if (action !== undefined) runAction(action, row);
    else if (ctrl && !shift && key.toLowerCase() === 'z') discardEdit(row);
    else if (key === 'ArrowLeft') setColumn('name');
    else if (key === 'ArrowRight' && column === 'name') setColumn('value');
    else if (key === 'ArrowRight') openOrExplain(row);
    else if (key === 'Backspace' || isCharacter) openOrExplain(row, isCharacter ? key : '');
    else return;
    event.preventDefault();
    event.stopPropagation();
  };
  const step = (by: number): void => {
    justEdited.current = cell?.isTyped ? cell.path : null;
    const to = indexOf(cell?.path) + by;
    cursor.current?.grid.current?.focus({ preventScroll: true });
    setCell(null);
    if (by !== 0 && to >= 0 && to < (rows?.count ?? 0)) cursor.current?.moveTo(to);
  };
  return { column, setColumn, cell, setCell, canWrite, open, step, onMove, onKey };
}
