import { type KeyboardEvent, useLayoutEffect, useRef, useState } from 'react';
import { joinPath, nameOf, readable, visible } from '../../../shared/path.ts';
import { sourceHas } from '../../../shared/source.ts';
import { drafts } from '../../../shared/stores/drafts.ts';
import { useWriteBlock } from '../../../shared/stores/write-block.ts';
import { bytesOfText } from '../../../shared/wire/bytes.ts';
import { chosenView } from '../node/value/chosen-views.ts';
import css from './children.module.css';
import { useChildrenTexts } from './en.ts';
import type { LiveRow } from './use-live-rows.ts';

export const SHORT_BYTES_MAX = 100;

export interface CellEdit {
  readonly path: string;
  /** The text of the cell when the edit began. */
  readonly shown: string;
  readonly text: string;
  readonly isInReview: boolean;
}

export interface CellEditProps {
  readonly edit: CellEdit;
  /** Null ends the edit. */
  readonly onChange: (next: CellEdit | null) => void;
}

export interface CellEditing {
  readonly edit: CellEdit | null;
  readonly set: CellEditProps['onChange'];
  readonly mayEdit: (row: LiveRow) => boolean;
  readonly begin: (row: LiveRow) => void;
}

/** Whether a cell shows every stored byte of its value, as one line of UTF-8. */
function isWholeLine({ text, facts, isMasked, isDeleted }: LiveRow): boolean {
  if (facts === null || isMasked || isDeleted || facts.bytes > SHORT_BYTES_MAX) return false;
  if (facts.bytes === 0) return facts.children === 0;
  if (text === null || visible(text) !== text) return false;
  // The first test spares ASCII, and with it most rows, the slow encoder.
  return text.length === facts.bytes || bytesOfText(text).length === facts.bytes;
}

/** Holds the edit of a cell for its table, because a row exists only while it is in view. */
export function useCellEditing(folder: string): CellEditing {
  const [edit, set] = useState<CellEdit | null>(null);
  const canWrite = useWriteBlock('edit', folder) === null && sourceHas('writes');
  return {
    edit,
    set,
    mayEdit(row) {
      const path = joinPath(folder, row.name);
      return canWrite && isWholeLine(row) && drafts.get(path) === undefined && chosenView(path) === undefined;
    },
    begin({ name, text }) {
      // Another cell's typed text comes first.
      if (edit !== null && edit.text !== edit.shown) set({ ...edit, isInReview: true });
      else set({ path: joinPath(folder, name), shown: text ?? '', text: text ?? '', isInReview: false });
    },
  };
}

/** The text field in a cell. Enter or leaving it opens the review of a change, and Esc drops the change. */
export function CellInput({ edit, onChange }: CellEditProps) {
  const t = useChildrenTexts();
  const input = useRef<HTMLInputElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: runs when the row appears, also after scrolling.
  useLayoutEffect(() => {
    input.current?.focus({ preventScroll: true });
    if (edit.text === edit.shown) input.current?.select();
  }, []);
  const isChanged = edit.text !== edit.shown;
  const leave = (): void => onChange(isChanged ? { ...edit, isInReview: true } : null);
  const onKeyDown = (event: KeyboardEvent<HTMLInputElement>): void => {
    const { key, ctrlKey, metaKey } = event;
    const submits = key === 'Enter' || (key.toLowerCase() === 's' && (ctrlKey || metaKey));
    if (event.nativeEvent.isComposing || !(submits || key === 'Escape')) return;
    event.preventDefault();
    if (submits && isChanged) leave();
    else {
      event.currentTarget.closest('table')?.focus({ preventScroll: true });
      drafts.delete(edit.path);
      onChange(null);
    }
  };
  return (
    <input
      ref={input}
      type="text"
      className={`mono ${css.cell}`}
      aria-label={t('cell.label', { name: readable(nameOf(edit.path)) })}
      value={edit.text}
      readOnly={edit.isInReview}
      spellCheck={false}
      autoComplete="off"
      autoCapitalize="off"
      onChange={({ target }) => onChange({ ...edit, text: target.value })}
      onKeyDown={onKeyDown}
      // The second half of a double click on the cell must leave the whole text selected.
      onMouseDown={(event) => {
        const { selectionStart, selectionEnd, value } = event.currentTarget;
        if (event.detail === 2 && selectionStart === 0 && selectionEnd === value.length)
          event.preventDefault();
      }}
      // Stay open while the user copies a value in another window.
      onBlur={() => document.hasFocus() && !edit.isInReview && leave()}
    />
  );
}
