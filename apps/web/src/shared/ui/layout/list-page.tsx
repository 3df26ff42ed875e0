import { X } from 'lucide-react';
import { type ReactNode, type RefObject, useEffect, useRef } from 'react';
import { IconButton } from '../controls/button.tsx';
import { isFocusLost } from '../keyboard/keep-focus.ts';
import { useListKeys } from '../keyboard/list-keys.ts';
import { useTableTexts } from '../table/en.ts';
import css from './list-page.module.css';
import { Pane, type PaneProps } from './pane.tsx';

interface ListPageProps {
  /** Key of the row whose details are open. */
  readonly current?: string | undefined;
  readonly onClose?: () => void;
  /** The field that `/` focuses. */
  readonly search?: RefObject<HTMLInputElement | null>;
  /** Gives the details half of the width, for plans and diffs. */
  readonly isWide?: boolean;
  /** The pane of the list, then `Details` or a summary. */
  readonly children: ReactNode;
}

/** Layout and keys of a list with a pane beside it. In a narrow window, open details take the place of the list. */
export function ListPage({ current, onClose, search, isWide = false, children }: ListPageProps) {
  const box = useRef<HTMLDivElement>(null);
  useListKeys(box, search);
  useReturnToRow(current, box);
  useEscape(current === undefined ? undefined : onClose);
  return (
    <div ref={box} className={`page ${css.page}`} data-open={current !== undefined} data-wide={isWide}>
      {children}
    </div>
  );
}

interface DetailsProps extends Pick<PaneProps, 'title' | 'caption' | 'end' | 'children'> {
  /** Accessible name of the part that scrolls. */
  readonly label: string;
  readonly testId?: string;
  /** Stays in view below that part. */
  readonly foot?: ReactNode;
  readonly onClose: () => void;
}

/** The pane of the row that is open. */
export function Details({ label, testId, end, foot, onClose, children, ...pane }: DetailsProps) {
  const text = useTableTexts()('back');
  const ends = (
    <>
      {end}
      <IconButton icon={X} label={text} variant="quiet" onClick={onClose} />
    </>
  );
  return (
    <Pane {...pane} end={ends}>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: scrolling content must be reachable by keyboard. */}
      <section className={css.scroll} tabIndex={0} aria-label={label} data-testid={testId}>
        {children}
      </section>
      {foot}
    </Pane>
  );
}

/**
 * Moves the focus to the table, whose cursor is on the row, if the focused button has disappeared. That happens when
 * the row is selected from outside the list, and when its details are closed.
 */
function useReturnToRow(id: string | undefined, box: RefObject<HTMLElement | null>): void {
  const last = useRef(id);
  useEffect(() => {
    if (id === last.current) return;
    last.current = id;
    const grid = box.current?.querySelector<HTMLElement>('[role=grid]');
    if (!grid || !isFocusLost()) return;
    grid.focus({ preventScroll: true });
    grid.querySelector('[data-cursor=true]')?.scrollIntoView({ block: 'nearest' });
  }, [id, box]);
}

/** Calls `back` on Esc, unless a menu or dialog is open, or the focus is in an input other than the search field. */
function useEscape(back: (() => void) | undefined): void {
  useEffect(() => {
    if (back === undefined) return;
    const onKey = (event: KeyboardEvent): void => {
      if (event.key !== 'Escape' || event.defaultPrevented || event.isComposing) return;
      if (document.querySelector('dialog[open], [role="menu"]') !== null) return;
      const { target } = event;
      if (target instanceof HTMLInputElement && target.type !== 'search') return;
      // Prevent the browser from clearing the search field, which is its default action for Esc.
      event.preventDefault();
      back();
    };
    window.addEventListener('keydown', onKey);
    return () => window.removeEventListener('keydown', onKey);
  });
}
