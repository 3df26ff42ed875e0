import { SELECTED_NAMES_MAX } from '@vivarium/contract';
import { useEffect, useRef } from 'react';
import { parentOf } from '../../shared/path.ts';
import type { Row } from '../../shared/stores/known.ts';
import { NO_FILTER, type Tab } from '../../shared/url/tree-search.ts';
import { usePlace } from '../../shared/url/use-place.ts';
import { selecting } from './children/selecting.ts';
import { NOTHING } from './children/selection.ts';
import type { TreeAct } from './tree-keys.ts';

/**
 * Selects several siblings in the tree, and opens their parent's table of children, which has the actions for them.
 * The returned function says whether it has handled an action.
 */
export function useTicks(rows: readonly Row[]): (act: TreeAct) => boolean {
  const { path, search, go } = usePlace();
  const lastTicked = useRef('');
  /** The tab that the table has replaced. The next plain click returns to it. */
  const replaced = useRef<{ readonly tab: Tab | undefined } | null>(null);
  useEffect(() => {
    const showsTable = (search.tab ?? 'children') === 'children';
    if (selecting.get()?.parent !== path || !showsTable) selecting.set(null);
    if (!showsTable) replaced.current = null;
  }, [path, search.tab]);
  useEffect(() => () => selecting.set(null), []);
  const tick = (clicked: string, isRange: boolean): void => {
    const parent = parentOf(clicked);
    const held = selecting.get();
    const picked = new Map(held?.parent === parent ? held.selection.picked : []);
    const siblings = rows
      .filter((row) => row.kind === 'node')
      .filter((row) => row.depth > 0 && parentOf(row.path) === parent);
    const isFirst = picked.size === 0;
    const to = siblings.findIndex((row) => row.path === clicked);
    if (to < 0) return;
    // Ticking moves the cursor to the parent, which the user has not chosen and which must not join a selection.
    const isMoved = held !== null || (replaced.current !== null && path === parentOf(lastTicked.current));
    const start = isFirst ? path : lastTicked.current;
    const anchor = isFirst && isMoved ? to : siblings.findIndex((row) => row.path === start);
    const from = anchor < 0 ? to : anchor;
    const isChosen = (at: number): boolean =>
      isRange ? at >= Math.min(from, to) && at <= Math.max(from, to) : at === to || (isFirst && at === from);
    for (const { name, stat } of siblings.filter((_, at) => isChosen(at))) {
      if (!isRange && picked.has(name)) picked.delete(name);
      else if (stat !== null && picked.size < SELECTED_NAMES_MAX) picked.set(name, stat.dataLength);
    }
    lastTicked.current = clicked;
    replaced.current ??= { tab: search.tab };
    selecting.set(picked.size === 0 ? null : { parent, selection: { ...NOTHING, picked }, of: null });
    void go({ path: parent, tab: 'children', ...NO_FILTER }, parent === path);
  };
  return (next) => {
    const held = selecting.get();
    if (next.act === 'pick') selecting.set(null);
    if (next.act === 'tick' || next.act === 'tickRange') tick(next.path, next.act === 'tickRange');
    else if (next.act === 'delete' && held !== null) selecting.set({ ...held, asksToDelete: true });
    else if (next.act === 'pick' && replaced.current !== null) {
      void go({ path: next.path, ...replaced.current });
      replaced.current = null;
    } else return false;
    return true;
  };
}
