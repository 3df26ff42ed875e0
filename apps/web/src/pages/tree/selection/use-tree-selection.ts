import { useRef } from 'react';
import { isWithin, parentOf } from '../../../shared/path.ts';
import type { NodeRow, Row } from '../../../shared/stores/loaded-node.ts';
import { showToast } from '../../../shared/ui/overlays/toast.ts';
import { useNodeTexts } from '../en.ts';
import { factsOf } from '../sheet/sheet-row.ts';
import type { CheckAction } from '../tree-keys.ts';
import { selectionStore, useSetSelection } from './selected.ts';
import { EMPTY_SELECTION, hasPath, type Selection, withRows } from './selection.ts';

/** An action on a mere ancestor of a match would include znodes that the search hides. */
export const isTickable = (row: Row): row is NodeRow =>
  row.kind === 'node' && row.depth > 0 && row.hit !== null && row.mark !== 'deleted';

/** The start of a range, the selection without that range, and the one with it. */
interface Anchor {
  readonly path: string;
  readonly base: Selection;
  readonly result: Selection;
}

/** Returns the function that selects rows of the tree. */
export function useTreeSelection(rows: readonly Row[], cursor: string): (action: CheckAction) => void {
  const t = useNodeTexts();
  const select = useSetSelection();
  const anchor = useRef<Anchor | null>(null);
  return ({ by, path }) => {
    const current = selectionStore.get();
    if (current.all !== undefined) return showToast(t('selection.inTable'));
    const tickable = rows.filter(isTickable);
    const indexOf = (wanted: string): number => tickable.findIndex((row) => row.path === wanted);
    const isFleeting = by !== 'box' && (current === EMPTY_SELECTION || current.isFleeting === true);
    const put = (base: Selection, chosen: readonly NodeRow[], isOn: boolean): Selection => {
      const znodes = chosen.map(({ path, stat }) => ({ path, facts: stat && factsOf(stat) }));
      select({ ...withRows(base, znodes, isOn), isFleeting });
      return selectionStore.get();
    };
    if (by === 'all') {
      const siblings = tickable.filter((row) => parentOf(row.path) === parentOf(path));
      put(current, siblings, true);
      return;
    }
    const to = indexOf(path);
    if (to < 0) return;
    if (by === 'range') {
      const start = anchor.current?.result === current ? anchor.current : { path: cursor, base: current };
      const from = indexOf(start.path) < 0 ? to : indexOf(start.path);
      const range = tickable.slice(Math.min(from, to), Math.max(from, to) + 1);
      // A folder whose rows go on below the range would bring those along.
      const end = range.at(-1)?.path ?? path;
      const whole = range.filter((row) => row.path === end || !isWithin(end, row.path));
      anchor.current = { ...start, result: put(start.base, whole, true) };
      return;
    }
    // The first click with Ctrl adds to the open znode. A folder on another level was only opened on the way.
    const isLeaf = tickable[indexOf(cursor)]?.stat?.numChildren === 0;
    const joins =
      by === 'ctrl' &&
      current === EMPTY_SELECTION &&
      (parentOf(cursor) === parentOf(path) || (isLeaf && !isWithin(cursor, path)));
    const chosen = tickable.filter((row) => row.path === path || (joins && row.path === cursor));
    const result = put(current, chosen, !hasPath(current, path));
    anchor.current = { path, base: result, result };
  };
}
