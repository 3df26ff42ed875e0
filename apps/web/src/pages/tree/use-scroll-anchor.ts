import { type RefObject, useEffect, useState } from 'react';
import { isWithin } from '../../shared/path.ts';
import type { Row } from '../../shared/stores/loaded-node.ts';
import { treeLocation } from '../../shared/stores/tree-location.ts';
import type { RowWindow } from '../../shared/ui/layout/use-row-window.ts';

const SCREEN_ROWS = 100;

interface ScrollAnchorOptions extends Pick<RowWindow, 'top' | 'startAt'> {
  readonly isOn: boolean;
  readonly list: RefObject<HTMLElement | null>;
  readonly rows: readonly Row[];
  readonly cursor: string;
  readonly onMore: (path: string) => void;
}

interface ScrollAnchor {
  /** The row to return to, while its folders are not loaded. */
  readonly awaited: string | undefined;
  /** Whether the position was restored for this cursor, which then must not scroll into view. */
  readonly isRestored: boolean;
}

/** Remembers the first row in view, and returns to it if the tree appears again with the same znode open. */
export function useScrollAnchor({
  isOn,
  list,
  rows,
  cursor,
  top,
  startAt,
  onMore,
}: ScrollAnchorOptions): ScrollAnchor {
  const [retained, setKept] = useState(() => (isOn ? treeLocation.get('top') : null));
  const [isReached, setReached] = useState(false);
  // At the very top, the open znode's row may not have been loaded yet when the position was stored.
  if (retained !== null && (retained.cursor !== cursor || retained.at === 0)) setKept(null);
  const awaited = isReached ? undefined : retained?.path;
  const index =
    awaited === undefined ? -1 : rows.findIndex((row) => row.kind === 'node' && row.path === awaited);
  const more =
    awaited === undefined || index >= 0
      ? undefined
      : rows.find(
          (row, nth) => row.kind === 'more' && isWithin(awaited, row.path) && nth <= (retained?.at ?? 0),
        );
  // biome-ignore lint/correctness/useExhaustiveDependencies: runs once for each page of children.
  useEffect(() => more && onMore(more.path), [more?.path, more?.kind === 'more' && more.left]);
  // Without enough rows below it, the row cannot be scrolled to the top.
  const isReady =
    index >= 0 && !rows.slice(index, index + SCREEN_ROWS).some(({ kind }) => kind === 'loading');
  useEffect(() => {
    if (index < 0) return;
    startAt(index);
    if (isReady || top === index) setReached(true);
  });
  useEffect(() => {
    const listening = new AbortController();
    for (const type of ['wheel', 'pointerdown', 'keydown'])
      list.current?.addEventListener(type, () => setKept(null), { passive: true, signal: listening.signal });
    return () => listening.abort();
  }, [list]);
  const path = isOn && awaited === undefined ? rows[top]?.path : undefined;
  useEffect(() => {
    if (path !== undefined) treeLocation.set('top', { path, at: top, cursor });
  }, [path, top, cursor]);
  return { awaited, isRestored: retained !== null && (isReached || index >= 0) };
}
