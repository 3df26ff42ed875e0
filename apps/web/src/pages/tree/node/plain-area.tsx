import { type RefObject, useCallback, useLayoutEffect, useRef } from 'react';
import { indentOnTab } from './indent.ts';
import css from './node.module.css';

/**
 * Caret position as text offsets, in which a line break counts as one character. A selection starts at `anchor` and
 * ends at `head`.
 */
export interface Caret {
  readonly anchor: number;
  readonly head: number;
}

/** A place on the screen, in the coordinates of the window. */
export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface PlainAreaProps {
  readonly text: string;
  readonly lineBreak: '\r\n' | '\n';
  readonly isReadOnly: boolean;
  readonly label: string;
  /** Receives the caret position when another editor replaces this one. */
  readonly caret: RefObject<Caret | Point | null>;
  readonly onChange: (text: string) => void;
}

/** Callbacks to run when the text area loses the focus; null while it is not focused. */
let waiting: Set<() => void> | null = null;

function enter(): void {
  waiting ??= new Set();
}

function leave(): void {
  const released = waiting ?? [];
  waiting = null;
  for (const release of released) release();
}

/** Resolves when no `PlainArea` has the focus. Replacing a focused text area would interrupt typing with an IME. */
export function untilLeft(): Promise<void> {
  return new Promise((resolve) => {
    if (waiting === null) resolve();
    else waiting.add(resolve);
  });
}

/** A plain text area. The code editor replaces it once the editor has loaded and the text area is not focused. */
export function PlainArea({ text, lineBreak, isReadOnly, label, caret, onChange }: PlainAreaProps) {
  // A text with a lone `\r` is read-only here, because the browser would turn that character into a line break.
  const isExact = lineBreak === '\r\n' || !text.includes('\r');
  const field = useRef<HTMLTextAreaElement>(null);
  const watch = useCallback(
    (area: HTMLTextAreaElement) => {
      field.current = area;
      return () => {
        leave();
        if (document.activeElement !== area) return;
        const { selectionStart: start, selectionEnd: end, selectionDirection } = area;
        const isBackward = selectionDirection === 'backward';
        caret.current = isBackward ? { anchor: end, head: start } : { anchor: start, head: end };
      };
    },
    [caret],
  );
  useLayoutEffect(() => {
    const at = caret.current;
    if (at === null || field.current === null) return;
    caret.current = null;
    const { length } = field.current.value;
    field.current.focus();
    if ('anchor' in at)
      field.current.setSelectionRange(Math.min(at.anchor, length), Math.min(at.head, length));
  });
  return (
    <textarea
      ref={watch}
      id="editor"
      className={`mono ${css.area}`}
      aria-label={label}
      spellCheck={false}
      readOnly={isReadOnly || !isExact}
      value={text.replaceAll('\r\n', '\n')}
      onKeyDown={({ nativeEvent }) => indentOnTab(nativeEvent)}
      onFocus={enter}
      onBlur={leave}
      onChange={(event) => onChange(event.target.value.replaceAll('\n', lineBreak))}
    />
  );
}
