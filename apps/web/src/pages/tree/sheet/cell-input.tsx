// The text field for editing a value in a table cell. The table removes rows that scroll out of view, so the field
// cannot own the edit. Every keystroke is stored in the shared drafts, which the full editor and the Save bar also use.
//
// - A draft is an unsaved value, together with the version of the znode that it is based on.
// - `OpenCell` is the state of the cell that is being edited. `opened` is its draft at the time it was opened.
//
// For example, a znode contains "10\n". The cell shows "10", and replacing that with "20" stores the draft "20\n".
// Enter keeps the draft and moves down one row, while Esc discards the edit. Pasting several lines moves the draft to
// the full editor. This component never writes to ZooKeeper.

import { type ClipboardEvent, type KeyboardEvent, type MouseEvent, useLayoutEffect, useRef } from 'react';
import { isMultiline, lineEndOf, withoutLineEnd } from '../../../shared/line-end.ts';
import { displayPath, nameOf } from '../../../shared/path.ts';
import { type Draft, drafts } from '../../../shared/stores/drafts.ts';
import { isFocusLost } from '../../../shared/ui/keyboard/keep-focus.ts';
import { focusAfter } from '../../../shared/ui/keyboard/navigation-focus.ts';
import { useTreeParams } from '../../../shared/url/use-tree-params.ts';
import { useChildrenTexts } from '../children/en.ts';
import { continuedDrafts } from '../node/draft.ts';
import { draftOver, keepDraft } from '../save/conflicts.ts';
import css from './sheet.module.css';
import { type SheetRow, storedOf } from './sheet-row.ts';
import { type PointedText, wordAt } from './use-text-drag.ts';

export interface OpenCell {
  readonly path: string;
  /** The edit as it was when the cell was opened. Esc returns to it. */
  readonly opened: Draft;
  readonly hadDraft: boolean;
  /** Whether typing has begun. The text cannot tell, because the first key may equal the old value. */
  readonly isTyped: boolean;
  /** The text in the field. A trailing line break in the value is hidden here, but kept in the draft. */
  readonly text: string;
  /** The text under the mouse gesture that opened the cell. */
  readonly pointed?: PointedText | null | undefined;
}

/** Stores the text of a cell as the draft of its znode, so that it outlasts the cell. */
export function keepTyped(row: SheetRow, { opened, text: line }: OpenCell): void {
  const text = line + lineEndOf(opened.text);
  const stored = storedOf(row);
  // The edit with which the cell was opened may have been saved since.
  const base = stored?.text === opened.text ? draftOver(stored, opened.text, text) : opened;
  keepDraft(row.path, { ...(drafts.get(row.path) ?? base), text });
}

interface CellInputProps {
  readonly row: SheetRow;
  readonly cell: OpenCell;
  readonly onChange: (next: OpenCell | null) => void;
  /** Closes the cell and moves the cursor by `by` rows. */
  readonly onStep: (by: number) => void;
}

export function CellInput({ row, cell, onChange, onStep }: CellInputProps) {
  const t = useChildrenTexts();
  const { go } = useTreeParams();
  const input = useRef<HTMLTextAreaElement>(null);
  const initial = useRef(cell);
  const wasPressed = useRef(false);
  useLayoutEffect(() => {
    const field = input.current;
    if (field === null) return;
    const table = field.closest('table');
    field.focus({ preventScroll: true });
    const { isTyped, pointed } = initial.current;
    if (pointed?.isDrag && !isTyped) field.setSelectionRange(...pointed.range);
    else field.setSelectionRange(isTyped ? field.value.length : 0, field.value.length);
    return () => {
      // If the focused row scrolls out of view, focus the table. After a click, leave the focus on the clicked element.
      if (document.activeElement !== field) return;
      queueMicrotask(() => isFocusLost() && table?.focus({ preventScroll: true }));
    };
  }, []);
  useLayoutEffect(() => {
    // The Save bar appears with the first edit, and may cover the row.
    if (cell.isTyped) input.current?.closest('td')?.scrollIntoView({ block: 'nearest' });
  }, [cell]);
  useLayoutEffect(() => {
    if (input.current !== null) fitOverlay(input.current);
  });
  const type = (text: string): void => {
    keepTyped(row, { ...cell, text });
    onChange({ ...cell, text, isTyped: true });
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.nativeEvent.isComposing) return;
    if (isSaveKey(event)) return void onStep(0);
    const down = event.shiftKey ? -1 : 1;
    const by = { Enter: down, Tab: down, ArrowDown: 1, ArrowUp: -1, Escape: 0 }[event.key];
    if (by === undefined) return;
    event.preventDefault();
    if (by === 0 && cell.hadDraft) type(withoutLineEnd(cell.opened.text));
    else if (by === 0) drafts.delete(row.path);
    onStep(by);
  };
  // Multiline text continues in the full editor. One trailing line break does not count: it comes from copying a line.
  const onPaste = (event: ClipboardEvent<HTMLTextAreaElement>): void => {
    const pasted = event.clipboardData.getData('text');
    if (!isMultiline(pasted)) return;
    event.preventDefault();
    const { value, selectionStart, selectionEnd } = event.currentTarget;
    const typed = value.slice(0, selectionStart) + pasted.replaceAll('\r\n', '\n');
    const lines = typed + value.slice(selectionEnd);
    const end = lineEndOf(cell.opened.text);
    const text = end === '' ? lines : withoutLineEnd(lines).replaceAll('\n', end) + end;
    const draft = { ...(drafts.get(row.path) ?? cell.opened), text };
    drafts.set(row.path, draft);
    continuedDrafts.set(draft, { anchor: typed.length, head: typed.length });
    void focusAfter(go({ path: row.path, tab: 'data', show: undefined }));
  };
  const onMouseDown = (event: MouseEvent<HTMLTextAreaElement>): void => {
    const { currentTarget: field, detail, button, shiftKey } = event;
    if (button !== 0 || shiftKey) return;
    if (detail === 2 && !wasPressed.current) {
      // The first click of this double-click opened the field, and the text may have shifted. Select the word that was
      // originally clicked. If the click missed the text, keep everything selected.
      event.preventDefault();
      if (cell.pointed) field.setSelectionRange(...wordAt(field.value, cell.pointed.range[0]));
    } else if (detail === 1) {
      // Clear the selection, so that dragging selects text instead of moving it.
      field.setSelectionRange(0, 0);
    }
    wasPressed.current = true;
  };
  return (
    <textarea
      ref={input}
      rows={1}
      className={`mono ${css.input}`}
      aria-label={t('cell.label', { name: displayPath(nameOf(row.path)) })}
      value={cell.text}
      spellCheck={false}
      autoComplete="off"
      autoCapitalize="off"
      onChange={({ target }) => type(target.value.replace(/\n/g, ''))}
      {...{ onKeyDown, onPaste, onMouseDown }}
      // Stay open while the user copies a value in another window.
      onBlur={() => document.hasFocus() && onChange(null)}
    />
  );
}

/** Sizes the field to its text. Near the bottom it grows upward, because a longer scroll range would move the rows. */
function fitOverlay(field: HTMLTextAreaElement): void {
  const box = field.closest('[data-long]');
  const row = field.closest('tr');
  if (box === null || row === null) return;
  field.style.height = '0';
  field.style.height = `${field.scrollHeight + 2 * field.clientTop}px`;
  const { top, bottom } = row.getBoundingClientRect();
  const limit = Math.max(bottom, box.getBoundingClientRect().top + box.clientHeight);
  field.style.top = `${Math.min(0, limit - top - field.offsetHeight)}px`;
}

export const isSaveKey = ({
  key,
  ctrlKey,
  metaKey,
}: Pick<KeyboardEvent, 'key' | 'ctrlKey' | 'metaKey'>): boolean =>
  (ctrlKey || metaKey) && /^(s|enter)$/i.test(key);
