import type { MouseEvent, ReactNode } from 'react';
import { useNodeTexts } from '../en.ts';
import css from './node.module.css';
import { holdForValue } from './value-typing.ts';

export function LoadingNote() {
  return <p className="note">{useNodeTexts()('node.loading')}</p>;
}

interface LoadingEditorProps {
  readonly path: string;
  /** The content of the bar above the editor. It is hidden, and only keeps its room. */
  readonly children: ReactNode;
}

/** Keeps the frame of the editor in its place while a value loads, and takes the clicks for it. */
export function LoadingEditor({ path, children }: LoadingEditorProps) {
  const onMouseDown = (event: MouseEvent): void => {
    event.preventDefault();
    holdForValue(path, { x: event.clientX, y: event.clientY });
  };
  return (
    <div className={css.data}>
      <div ref={dropFocus} className={`row ${css.bar}`} data-loading>
        {children}
      </div>
      <div className={css.editor}>
        {/* biome-ignore lint/a11y/noStaticElementInteractions: Enter in the tree does the same. */}
        <div className={css.code} onMouseDown={onMouseDown}>
          <LoadingNote />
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
