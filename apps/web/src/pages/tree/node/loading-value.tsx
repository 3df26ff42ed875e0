import { type KeyboardEvent, type MouseEvent, type ReactNode, useCallback } from 'react';
import { useNodeTexts } from '../en.ts';
import { isSaveKey } from '../sheet/cell-input.tsx';
import { collectEarlyInput } from './early-input.ts';
import { indentOnTab } from './indent.ts';
import { leaveEditor } from './leave-editor.ts';
import css from './node.module.css';

export function LoadingNote() {
  return <p className="note">{useNodeTexts()('node.loading')}</p>;
}

interface LoadingEditorProps {
  readonly path: string;
  readonly canWrite: boolean;
  /** The content of the bar above the editor. It is hidden, and only keeps its room. */
  readonly children: ReactNode;
}

/** Keeps the frame of the editor in its place while a value loads, and takes the focus and the keys for it. */
export function LoadingEditor({ path, canWrite, children }: LoadingEditorProps) {
  const t = useNodeTexts();
  const collect = useCallback((area: HTMLTextAreaElement) => collectEarlyInput(path, area), [path]);
  const onKeyDown = (event: KeyboardEvent<HTMLTextAreaElement>): void => {
    if (event.nativeEvent.isComposing) return;
    // A review would lack the keys that were typed here.
    if (isSaveKey(event) || event.key === 'Escape') {
      event.preventDefault();
      event.stopPropagation();
      if (event.key === 'Escape') leaveEditor();
    } else indentOnTab(event);
  };
  return (
    <div className={css.data}>
      <div ref={dropFocus} className={`row ${css.bar}`} data-loading>
        {children}
      </div>
      <div className={css.editor}>
        {/* biome-ignore lint/a11y/noStaticElementInteractions: extends the text area to the whole frame. */}
        <div className={css.code} onMouseDown={focusArea}>
          <LoadingNote />
          <textarea
            key={path}
            ref={collect}
            className={`mono ${css.area} ${css.early}`}
            aria-label={t('node.loading')}
            tabIndex={-1}
            data-early-input
            spellCheck={false}
            readOnly={!canWrite}
            onKeyDown={onKeyDown}
          />
        </div>
        <div className={css.pinned}>
          <div className={css.state} />
        </div>
      </div>
    </div>
  );
}

/** A hidden element would lose the focus only with the next frame, when no navigation is there to pass it on. */
function dropFocus(element: HTMLElement | null): void {
  element?.querySelector<HTMLElement>(':focus')?.blur();
}

function focusArea(event: MouseEvent): void {
  if (event.target instanceof HTMLTextAreaElement) return;
  event.preventDefault();
  event.currentTarget.querySelector('textarea')?.focus();
}
