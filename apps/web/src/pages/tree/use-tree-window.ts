import { type RefObject, useEffect, useEffectEvent, useMemo, useRef, useState } from 'react';
import { isWithin, parentOf, pathsFromRoot } from '../../shared/path.ts';
import type { Row } from '../../shared/stores/loaded-node.ts';
import type { Place } from '../../shared/stores/tree-location.ts';
import { findPlace } from '../../shared/ui/layout/row-shift.ts';
import { type PlaceStore, usePlacedRows } from '../../shared/ui/layout/use-placed-rows.ts';
import type { RowWindow } from '../../shared/ui/layout/use-row-window.ts';
import type { Lines } from '../../shared/ui/table/types.ts';

const STICKY_MAX = 3;
const SCREEN_ROWS = 100;
/** Most rows beyond its old index that are loaded in search of a stored place. It may have been a pinned row. */
const ADDED_ROWS_MAX = 1_000;

/** Returns the key of a row, which begins with its path. */
export const keyOf = ({ kind, path }: Row): string => (kind === 'node' ? path : `${path}\0${kind}`);

interface TreeWindowOptions {
  readonly list: RefObject<HTMLElement | null>;
  readonly rows: readonly Row[];
  readonly rowPx: number;
  /** The height of the list; 0 while it is hidden. */
  readonly viewPx: number;
  readonly pageRows: number;
  readonly cursor: string;
  readonly place: PlaceStore | undefined;
  readonly onMore: (path: string) => void;
}

interface TreeWindow extends RowWindow {
  readonly isListed: boolean;
  /** The folders of the first row that stay in view above it. */
  readonly parents: readonly string[];
  /** The row to return to, while its folders are not loaded. */
  readonly awaited: string | undefined;
}

/** Returns the rows of the tree that are in view. It keeps them there, reveals the cursor, and loads further children. */
export function useTreeWindow(options: TreeWindowOptions): TreeWindow {
  const { list, rows, rowPx, viewPx, pageRows, cursor, place: store, onMore } = options;
  const lines = useMemo(() => indexRows(rows), [rows]);
  const cursorAt = useMemo(
    () => rows.findIndex((row) => row.kind === 'node' && row.path === cursor),
    [rows, cursor],
  );
  const isLinked = useIsLinked(list, cursor);
  const stored = store?.get() ?? null;
  const window = usePlacedRows({
    ...{ box: list, lines, rowPx, isLinked },
    staysAtTop: true,
    getCursor: () => cursorAt,
    openAt: cursorAt,
    store,
    isFilling: (place) => isPlaceLoading(place, lines, rows),
  });
  const { top, from, to, reveal } = window;
  const parents = parentsAbove(rows, top);
  const isRestored = stored !== null && findPlace(stored, lines) !== null;
  // A row is revealed until it has been in view once. A linked one then stays in view while the page around it loads.
  const target = JSON.stringify([cursor, viewPx > 0]);
  const seen = useRef({ target: '', isInView: false });
  // After a return, the lists are read again, which can move a pinned row to its place among its siblings.
  const isHeld = isRestored && isLinked && stored.open !== undefined;
  // `top` lags behind a scroll.
  const isScrolledTo = (): boolean => {
    const from = cursorAt - Math.floor((list.current?.scrollTop ?? 0) / rowPx);
    return from >= 0 && from <= pageRows + 1;
  };
  const revealCursor = useEffectEvent((): void => {
    const isFollowed = seen.current.target === target;
    const isDue = isRestored
      ? isHeld && seen.current.isInView && !isScrolledTo()
      : !isFollowed || (isLinked && seen.current.isInView);
    if (cursorAt < 0 || !isDue) return;
    // After a jump, show the rows on both sides.
    const beyond =
      Math.abs(cursorAt - top) > 2 * pageRows + 2 ? Math.sign(cursorAt - top) * (pageRows >> 1) : 0;
    const covered = cursorAt <= top + parents.length ? STICKY_MAX : 0;
    const at = cursorAt + (beyond || (cursorAt > top + pageRows ? 2 : -covered));
    reveal(Math.max(0, Math.min(rows.length - 1, at)));
    // More rows can arrive before the browser reports this scroll.
    seen.current.target = '';
  });
  // biome-ignore lint/correctness/useExhaustiveDependencies: these move the row, whereas scrolling must not trigger it.
  useEffect(() => revealCursor(), [target, cursorAt, rows.length, viewPx]);
  useEffect(() => {
    const isInView = isHeld ? isScrolledTo() : cursorAt >= top && cursorAt <= top + pageRows + 1;
    const isSeen = isInView || isRestored || seen.current.target === target;
    seen.current = { target: isSeen ? target : '', isInView };
  });
  const awaited = window.awaited?.keys[0]?.split('\0')[0];
  const sought =
    window.awaited === null || isRestored
      ? undefined
      : rows
          .slice(0, window.awaited.at + ADDED_ROWS_MAX)
          .find(({ kind, path }) => kind === 'more' && isWithin(awaited ?? '', path));
  // Further children would push a later cursor away.
  const first = isLinked && cursorAt >= from && cursorAt <= to ? cursorAt : from;
  useMore(sought ?? findMore(rows.slice(first, to + 1), cursor), onMore);
  return { ...window, isListed: cursorAt >= 0, parents, awaited };
}

function indexRows(rows: readonly Row[]): Lines<Row> {
  let indexes: Map<string, number> | undefined;
  return {
    count: rows.length,
    at: (index) => rows[index] && { row: rows[index], key: keyOf(rows[index]) },
    indexOf(key) {
      // Most changes move no visible row, and so need no index of up to 100,000 rows.
      indexes ??= new Map(rows.map((row, index) => [keyOf(row), index]));
      return indexes.get(key) ?? -1;
    },
  };
}

/** Without enough rows below it, a row cannot be scrolled to the top. */
function isPlaceLoading(place: Place, lines: Lines<Row>, rows: readonly Row[]): boolean {
  const at = findPlace(place, lines);
  return at === null || rows.slice(at, at + SCREEN_ROWS).some(({ kind }) => kind === 'loading');
}

/** Returns whether the cursor came from outside the tree, and the user has not used the tree since. */
function useIsLinked(list: RefObject<HTMLElement | null>, cursor: string): boolean {
  const [state, setState] = useState({ cursor, isLinked: true });
  if (state.cursor !== cursor) setState({ cursor, isLinked: document.activeElement !== list.current });
  useEffect(() => {
    const listening = new AbortController();
    const onUse = (): void => setState((last) => (last.isLinked ? { ...last, isLinked: false } : last));
    for (const type of ['wheel', 'pointerdown', 'keydown'])
      list.current?.parentElement?.addEventListener(type, onUse, { passive: true, signal: listening.signal });
    return () => listening.abort();
  }, [list]);
  return state.isLinked;
}

/** Returns the nearest folders of the first row that they themselves do not cover. */
function parentsAbove(rows: readonly Row[], top: number): string[] {
  for (let count = top === 0 ? 0 : STICKY_MAX; count > 0; count -= 1) {
    const parents = pathsFromRoot(rows[top + count]?.path ?? '/').slice(1, -1);
    if (parents.length >= count && rows[top + count - 1]?.path !== parents.at(-1))
      return parents.slice(-count);
  }
  return [];
}

/** Finds the end of a znode's loaded children, unless a later child is selected, which the next page would push away. */
function findMore(shown: readonly Row[], cursor: string): Row | undefined {
  return shown.find(({ kind, path }, index) => {
    const next = shown[index + 1]?.path;
    return kind === 'more' && !(next !== undefined && parentOf(next) === path && isWithin(cursor, next));
  });
}

/** Requests each page of children once. */
function useMore(more: Row | undefined, onMore: (path: string) => void): void {
  const requested = useRef('');
  const key = more?.kind === 'more' ? `${more.path} ${more.left}` : '';
  useEffect(() => {
    if (more === undefined || requested.current === key) return;
    requested.current = key;
    onMore(more.path);
  });
}
