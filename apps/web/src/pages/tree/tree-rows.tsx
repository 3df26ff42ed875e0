import {
  type KeyboardEvent,
  useCallback,
  useEffect,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
} from 'react';
import { parentOf, pathsFromRoot } from '../../shared/path.ts';
import { useStore } from '../../shared/store.ts';
import type { Row } from '../../shared/stores/loaded-node.ts';
import { Button } from '../../shared/ui/controls/button.tsx';
import { useIsPhone } from '../../shared/ui/layout/use-is-phone.ts';
import type { PlaceStore } from '../../shared/ui/layout/use-placed-rows.ts';
import { useSize } from '../../shared/ui/layout/use-size.ts';
import { useNodeTexts } from './en.ts';
import { selectionStore } from './selection/selected.ts';
import { EMPTY_SELECTION, isInCharge, type SelectableNode } from './selection/selection.ts';
import { useListedRows } from './selection/use-selection-count.ts';
import { factsOf } from './sheet/sheet-row.ts';
import { type TreeAction, treeAction } from './tree-keys.ts';
import css from './tree-pane.module.css';
import { RenderedNames, rowId, StickyParent, TreeRow } from './tree-row.tsx';
import { keyOf, useTreeWindow } from './use-tree-window.ts';
import { WholeName } from './whole-name.tsx';

const TYPE_AHEAD_MS = 1_000;

export interface TreeRowsProps {
  readonly rows: readonly Row[];
  readonly cursor: string;
  readonly onAction: (action: TreeAction) => void;
  /** Receives the paths of the rendered rows. */
  readonly onShow?: (paths: readonly string[]) => void;
  readonly place?: PlaceStore;
}

/** Renders the visible rows. The DOM focus stays on the list element; the arrow keys move a cursor from row to row. */
export function TreeRows({ rows, cursor, onAction: dispatch, onShow, place }: TreeRowsProps) {
  const t = useNodeTexts();
  const onAction = useSteady(dispatch);
  const [list, { height: viewPx }] = useSize<HTMLDivElement>({ width: 0, height: 600 });
  const typed = useRef({ text: '', atMs: 0 });
  const rowPx = useRowPx(list);
  const pageRows = Math.max(1, Math.floor(viewPx / rowPx) - 1);
  const { from, to, top, beforePx, afterPx, isListed, parents, awaited } = useTreeWindow({
    ...{ list, rows, rowPx, viewPx, pageRows, cursor },
    place,
    onMore: (path) => onAction({ type: 'more', path }),
  });
  const unseen = useUnseen(rows, top);
  const hasCheckboxes = useStore(selectionStore, (state) => state !== EMPTY_SELECTION);
  useListedRows(useMemo(() => (hasCheckboxes ? rows.flatMap(selectableOf) : []), [hasCheckboxes, rows]));
  const isCursorIdle = useStore(selectionStore, (state) => isInCharge(state, cursor));
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.nativeEvent.isComposing || event.altKey || event.target !== list.current) return;
    const nowMs = performance.now();
    const isFresh = nowMs - typed.current.atMs > TYPE_AHEAD_MS;
    const text = event.key.length === 1 ? (isFresh ? '' : typed.current.text) + event.key : '';
    const ctrl = event.ctrlKey || event.metaKey;
    const action = treeAction(rows, cursor, {
      key: event.key,
      ctrl,
      shift: event.shiftKey,
      typed: text,
      hasCheckboxes,
      pageRows,
    });
    if (action === null) return;
    typed.current = { text: action.type === 'go' ? text : '', atMs: nowMs };
    event.preventDefault();
    onAction(action);
  };
  useEffect(
    () =>
      onShow?.(
        rows
          .slice(from, to)
          .map(({ path }) => path)
          .concat(awaited ?? []),
      ),
    [onShow, rows, from, to, awaited],
  );
  const names = useNamesByParent(rows.slice(from, to));
  const toTop = () => list.current?.scrollTo({ top: 0 });
  return (
    <div className={css.body}>
      {unseen > 0 ? (
        <Button className={css.above} onClick={toTop}>
          {t('tree.above', { n: unseen })}
        </Button>
      ) : null}
      <div
        ref={list}
        role="tree"
        tabIndex={0}
        id="tree"
        aria-label={t('tree.label')}
        aria-activedescendant={isListed ? rowId(cursor) : undefined}
        title={t('tree.keys')}
        className={css.list}
        data-selecting={hasCheckboxes}
        data-cursor-idle={isCursorIdle}
        onKeyDown={onKeyDown}
      >
        {/* React sets this style by script, which the Content-Security-Policy allows. */}
        <div role="presentation" style={{ paddingTop: beforePx, paddingBottom: afterPx }}>
          <RenderedNames value={names}>
            {rows.slice(from, to).map((row) => (
              <TreeRow
                key={keyOf(row)}
                row={row}
                isCursor={row.kind === 'node' && row.path === cursor}
                onAction={onAction}
              />
            ))}
          </RenderedNames>
        </div>
      </div>
      <div className={css.parents} data-testid="sticky-parents">
        {parents.map((path) => (
          <StickyParent key={path} {...{ path, onAction }} depth={pathsFromRoot(path).length - 1} />
        ))}
      </div>
      <WholeName list={list} cursor={cursor} rows={rows} />
    </div>
  );
}

function selectableOf(row: Row): SelectableNode[] {
  if (row.kind !== 'node' || row.mark === 'deleted') return [];
  return [{ path: row.path, facts: row.stat && factsOf(row.stat) }];
}

/** Keeps its result while the same rows are shown, so that a change of one znode does not render every name. */
function useNamesByParent(shown: readonly Row[]): Map<string, string[]> {
  // biome-ignore lint/correctness/useExhaustiveDependencies: the names follow from the keys.
  return useMemo(() => namesByParent(shown), [shown.map(keyOf).join('\0')]);
}

function namesByParent(rows: readonly Row[]): Map<string, string[]> {
  const names = new Map<string, string[]>();
  for (const row of rows) {
    const parent = parentOf(row.path);
    if (row.kind === 'node') names.set(parent, [...(names.get(parent) ?? []), row.name]);
  }
  return names;
}

/** Wraps `action` in a function whose identity never changes, so that memoised rows are not re-rendered. */
function useSteady(dispatch: (action: TreeAction) => void): (action: TreeAction) => void {
  const latest = useRef(dispatch);
  useLayoutEffect(() => {
    latest.current = dispatch;
  });
  return useCallback((next) => latest.current(next), []);
}

/** Reads the row height from the style sheet. */
function useRowPx(list: React.RefObject<HTMLElement | null>): number {
  const [rowPx, setRowPx] = useState(24);
  const isPhone = useIsPhone();
  // biome-ignore lint/correctness/useExhaustiveDependencies: rows are higher on phones.
  useLayoutEffect(() => {
    if (list.current === null) return;
    const px = Number.parseFloat(getComputedStyle(list.current).getPropertyValue('--row'));
    if (px > 0) setRowPx(px);
  }, [list, isPhone]);
  return rowPx;
}

/** Counts new znodes above the viewport that the user has not yet scrolled to. */
function useUnseen(rows: readonly Row[], first: number): number {
  const unseen = useRef({ rows, at: new Map<string, number>() });
  const { at } = unseen.current;
  // Go through all rows only when they change, not on every scroll.
  if (unseen.current.rows !== rows) {
    unseen.current.rows = rows;
    const before = new Set(at.keys());
    at.clear();
    let index = 0;
    for (const row of rows) {
      if (row.kind === 'node' && row.mark !== 'deleted') {
        if (row.mark === 'created' || (before.size > 0 && before.has(row.path))) at.set(row.path, index);
      }
      index += 1;
    }
  }
  for (const [path, index] of at) if (index >= first) at.delete(path);
  return first === 0 ? 0 : at.size;
}
