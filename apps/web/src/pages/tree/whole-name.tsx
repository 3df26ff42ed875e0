import { type RefObject, useEffect, useState } from 'react';
import type { Row } from '../../shared/stores/loaded-node.ts';
import css from './tree-pane.module.css';
import { rowId } from './tree-row.tsx';

export interface WholeNameProps {
  readonly list: RefObject<HTMLElement | null>;
  readonly cursor: string;
  /** A change of the rows moves the names. */
  readonly rows: readonly Row[];
}

interface NameOverlay {
  readonly text: string;
  readonly left: number;
  readonly top: number;
  readonly maxWidth: number;
}

/** Lays the whole name over a row whose name is cut: the row under the mouse, or the keyboard's. Esc hides it. */
export function WholeName({ list, cursor, rows }: WholeNameProps) {
  const [row, setRow] = useState<Element | 'cursor' | null>(null);
  const [shown, setShown] = useState<NameOverlay | null>(null);
  const [scrolls, setScrolls] = useState(0);
  useEffect(() => {
    const element = list.current;
    if (element === null) return;
    const stop = new AbortController();
    const on = <K extends keyof HTMLElementEventMap>(type: K, run: (event: HTMLElementEventMap[K]) => void) =>
      element.addEventListener(type, run, stop);
    on('mousemove', ({ target }) => setRow((target as Element).closest('[role=treeitem]')));
    on('click', () => setRow(null));
    on('mouseleave', () => setRow(null));
    on('focus', () => element.matches(':focus-visible') && setRow('cursor'));
    on('keydown', ({ key }) => setRow(key === 'Escape' ? null : 'cursor'));
    on('scroll', () => setScrolls((n) => n + 1));
    on('blur', () => setRow(null));
    return () => stop.abort();
  }, [list]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: rows and scrolling move the element.
  useEffect(() => {
    const element = row === 'cursor' ? document.getElementById(rowId(cursor)) : row;
    setShown(cutName(element, list.current));
  }, [list, row, cursor, rows, scrolls]);
  if (shown === null) return null;
  const { text, ...place } = shown;
  return (
    // Screen readers get the whole name from the row.
    <div className={`mono ${css.whole}`} style={place} aria-hidden="true" data-testid="whole-name">
      {text}
    </div>
  );
}

function cutName(row: Element | null, list: Element | null): NameOverlay | null {
  const name = row?.querySelector('[data-label]');
  if (!name || list === null) return null;
  const { left, top } = name.getBoundingClientRect();
  const view = list.getBoundingClientRect();
  if (top < view.top - 1 || top >= view.bottom) return null;
  // Stay inside the tree, so that the value beside it is not covered.
  const from = Math.min(left, view.left + view.width / 3);
  return { text: name.textContent ?? '', left: from, top, maxWidth: view.right - from };
}
