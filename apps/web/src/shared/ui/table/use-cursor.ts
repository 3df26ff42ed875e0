import { type FocusEvent, type KeyboardEvent, type MouseEvent, useId, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { isAltCharacter } from '../keyboard/is-typing.ts';
import type { PopupPosition } from '../overlays/popup.tsx';
import type { CommonProps, Lines } from './types.ts';

/** The menu of a row, at the pointer or at an element. */
export interface OpenedMenu<Row> {
  readonly row: Row;
  readonly at: PopupPosition;
}

interface Position {
  readonly at: number;
  readonly key: string;
  readonly current: CommonProps<unknown>['current'];
  /** The cursor's target. Without one, the cursor is on the first row or waits for the `current` one. */
  readonly on?: 'row' | 'placeholder';
  /** Whether the user has put the cursor there. */
  readonly isChosen?: boolean | undefined;
}

/** Additional cursor options of a long table. */
interface CursorWindow {
  readonly reveal: (at: number) => void;
  /** Returns the index that takes the place of the removed row that was rendered at `at`. */
  readonly successorOf: (at: number) => number;
}

export type Cursor<Row> = ReturnType<typeof useCursor<Row>>;

/**
 * Handles the keys and clicks of a table whose rows can be opened or selected. The table keeps the focus and names its
 * active row, because a row of a long table exists only while it is in view.
 */
export function useCursor<Row>(props: CommonProps<Row>, lines: Lines<Row>, long?: CursorWindow) {
  const { selection, onOpen, menu, onMenu, current } = props;
  const id = useId();
  const grid = useRef<HTMLTableElement>(null);
  const [position, setPosition] = useState<Position>({ at: 0, key: String(current), current });
  const [losses, setLosses] = useState(0);
  const [opened, setOpened] = useState<OpenedMenu<Row> | null>(null);
  const index = lines.at(position.at)?.key === position.key ? position.at : lines.indexOf(position.key);
  const isLost = index < 0 && position.on === 'row' && long !== undefined;
  const fallback = isLost ? long.successorOf(position.at) : position.at;
  const cursor = index >= 0 ? index : Math.max(0, Math.min(fallback, lines.count - 1));
  const place = (at: number, isChosen: boolean | undefined): void => {
    const { key = '', row } = lines.at(at) ?? {};
    setPosition({ at, key, current, isChosen, on: row === undefined ? 'placeholder' : 'row' });
  };
  // Continue from a row that was opened from outside, by a link for example.
  if (position.current !== current)
    setPosition({ at: cursor, key: String(current ?? position.key), current });
  else if (index >= 0 && index !== position.at) setPosition({ ...position, at: index });
  else if (index < 0 && position.on !== undefined && long !== undefined) {
    // The row is gone, or it has been loaded and has a key now.
    place(cursor, position.isChosen);
    if (isLost) setLosses(losses + 1);
  }
  const idOf = (at: number): string => `${id}${at}`;
  const put = (at: number): void => place(at, true);
  const focusAt = (at: number): void => {
    // Move the cursor first, because a table that gets the focus may scroll to it.
    flushSync(() => put(at));
    grid.current?.focus({ preventScroll: true });
  };
  const open = (at: number): void => {
    const { row, band } = lines.at(at) ?? {};
    if (row === undefined) band?.run?.();
    else onOpen?.(row);
  };
  const extend = (to: number): void =>
    selection?.onRange(cursor, to, () =>
      Array.from(
        { length: Math.abs(to - cursor) + 1 },
        (_, nth) => lines.at(Math.min(cursor, to) + nth)?.row,
      ).filter((row) => row !== undefined),
    );
  const pick = (at: number, isRange: boolean): void => {
    const row = lines.at(at)?.row;
    if (selection === undefined || row === undefined) open(at);
    else if (isRange) extend(at);
    else selection.onToggle(at, row);
  };
  const show =
    long?.reveal ?? ((at) => document.getElementById(idOf(at))?.scrollIntoView({ block: 'nearest' }));
  const move = (to: number, isRange: boolean): void => {
    put(to);
    show(to);
    if (isRange) extend(to);
    else selection?.onRangeEnd?.();
    const row = lines.at(to)?.row;
    if (row !== undefined) props.onMove?.(row);
  };
  const openMenu = (at: number, where: OpenedMenu<Row>['at'] | null): boolean => {
    const row = lines.at(at)?.row;
    if ((menu ?? onMenu) === undefined || row === undefined || where === null) return false;
    focusAt(at);
    if (onMenu === undefined) setOpened({ row, at: where });
    else onMenu(row, where);
    return true;
  };
  const dispatch = ({ key, shiftKey, ctrlKey, metaKey }: KeyboardEvent): boolean => {
    const element = document.getElementById(idOf(cursor));
    const step = stepOf(key, lines.count, grid.current);
    if (step !== undefined) move(Math.max(0, Math.min(lines.count - 1, cursor + step)), shiftKey);
    else if (key === 'ContextMenu' || (key === 'F10' && shiftKey))
      return openMenu(cursor, element ?? grid.current);
    else if (key === ' ') pick(cursor, shiftKey);
    else if (key === 'Enter' && !ctrlKey && !metaKey) open(cursor);
    else if (selection === undefined) return false;
    else if (key.toLowerCase() === 'a' && (ctrlKey || metaKey)) selection.onAll(true);
    else if (key === 'Escape' && selection.all !== 'none') selection.onAll(false);
    else return false;
    return true;
  };
  return {
    grid,
    at: cursor,
    isChosen: position.isChosen === true,
    /** Counts the times that the cursor has moved because its row was removed. */
    losses,
    idOf,
    opened,
    openMenu,
    closeMenu: () => setOpened(null),
    put,
    moveTo: (to: number) => move(to, false),
    reset: () => setPosition({ at: 0, key: '', current }),
    onFocus({ target, currentTarget, relatedTarget }: FocusEvent): void {
      if (target !== currentTarget) return;
      // From here on, the cursor stays with its row if others appear above it.
      if (index < 0) place(cursor, false);
      // The focus that returns from a cell or a closed dialog must not scroll.
      const hasArrived = relatedTarget !== null && !currentTarget.contains(relatedTarget);
      if (hasArrived && target.matches(':focus-visible')) show(cursor);
    },
    onKeyDown(event: KeyboardEvent): void {
      if (event.target !== event.currentTarget || (event.altKey && !isAltCharacter(event.nativeEvent)))
        return;
      const row = lines.at(cursor)?.row;
      if (dispatch(event)) {
        event.preventDefault();
        event.stopPropagation();
      } else if (row !== undefined) props.onKey?.(event, row);
    },
    onClick(at: number, { target, currentTarget, shiftKey, ctrlKey, metaKey }: MouseEvent): void {
      // React also passes on the clicks in a dialog that a cell has opened.
      if (!(target instanceof Element) || !currentTarget.contains(target)) return;
      const selects = (shiftKey || ctrlKey || metaKey) && target.closest('[data-selects]') !== null;
      const control = target.closest('a, button, summary, dialog, textarea, [type=text]');
      if (!selects && currentTarget.contains(control)) {
        // A link outside the tab order stands for its row. If it kept the focus, the table's keys would stop working.
        if (control?.matches('a[tabindex="-1"]')) focusAt(at);
        else put(at);
        return;
      }
      // Ignore a click that selects text, so that ids and addresses can be copied.
      if (selection === undefined && getSelection()?.isCollapsed === false) return;
      focusAt(at);
      if (selection?.isByBoxOnly && target.closest('td') !== currentTarget.firstElementChild) open(at);
      else pick(at, shiftKey);
    },
  };
}

function stepOf(key: string, count: number, grid: HTMLElement | null): number | undefined {
  const viewPx = Math.min(grid?.parentElement?.clientHeight ?? 0, innerHeight);
  const page = Math.max(1, Math.floor(viewPx / (grid?.querySelector('tr')?.offsetHeight || 28)) - 1);
  return { ArrowDown: 1, ArrowUp: -1, PageDown: page, PageUp: -page, Home: -count, End: count }[key];
}
