import type { MouseEvent, ReactNode } from 'react';
import { useNodeTexts } from '../en.ts';
import css from './node.module.css';
import { holdForValue } from './value-typing.ts';

interface LoadingAreaProps {
  readonly path: string;
  /** Whether the editor is expected in this place. */
  readonly isForValue?: boolean;
  readonly className?: string | undefined;
}

/** Stands in for the content of a tab, and takes the clicks for it. */
export function LoadingArea({ path, isForValue = false, className = css.loading }: LoadingAreaProps) {
  const t = useNodeTexts();
  const onMouseDown = (event: MouseEvent): void => {
    event.preventDefault();
    holdForValue(path, isForValue ? { x: event.clientX, y: event.clientY } : null);
  };
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: Enter in the tree does the same.
    <div className={className} onMouseDown={onMouseDown}>
      <p className="note">{t('node.loading')}</p>
    </div>
  );
}

interface LoadingEditorProps {
  readonly path: string;
  /** The content of the bar above the editor. It is hidden, and only keeps its room. */
  readonly children: ReactNode;
}

/** Keeps the frame of the editor in its place while a value loads. */
export function LoadingEditor({ path, children }: LoadingEditorProps) {
  return (
    <div className={css.data}>
      <div ref={dropFocus} className={`row ${css.bar}`} data-loading>
        {children}
      </div>
      <div className={css.editor}>
        <LoadingArea path={path} isForValue className={css.code} />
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
