import { type KeyboardEvent, type MouseEvent, useCallback } from 'react';
import { useNodeTexts } from '../en.ts';
import { isSaveKey } from '../sheet/cell-input.tsx';
import { collectEarlyInput } from './early-input.ts';
import { indentOnTab } from './indent.ts';
import css from './node.module.css';

export function LoadingNote() {
  return <p className="note">{useNodeTexts()('node.loading')}</p>;
}

interface LoadingEditorProps {
  readonly path: string;
  readonly canWrite: boolean;
  /** Called on Esc. */
  readonly onLeave: () => void;
}

/** Keeps the frame of the editor in its place while a value loads, and takes the focus and the keys for it. */
export function LoadingEditor({ path, canWrite, onLeave }: LoadingEditorProps) {
  const t = useNodeTexts();
  const collect = useCallback((area: HTMLTextAreaElement) => collectEarlyInput(path, area), [path]);
  const onKeyDown = (event: KeyboardEvent<HTMLTextAreaElement>): void => {
    if (event.nativeEvent.isComposing) return;
    // A review would lack the keys that were typed here.
    if (isSaveKey(event) || event.key === 'Escape') {
      event.preventDefault();
      event.stopPropagation();
      if (event.key === 'Escape') onLeave();
    } else indentOnTab(event);
  };
  return (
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
          spellCheck={false}
          readOnly={!canWrite}
          onKeyDown={onKeyDown}
        />
      </div>
      <div className={css.pinned}>
        <div className={css.state} />
      </div>
    </div>
  );
}

function focusArea(event: MouseEvent): void {
  if (event.target instanceof HTMLTextAreaElement) return;
  event.preventDefault();
  event.currentTarget.querySelector('textarea')?.focus();
}
