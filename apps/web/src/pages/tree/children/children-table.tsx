// biome-ignore-all lint/a11y/useSemanticElements: a table element cannot position only the visible rows.
// biome-ignore-all lint/a11y/useFocusableInteractive: the grid holds the focus, and names its active row.
import { useQueries } from '@tanstack/react-query';
import {
  type ChildColumn,
  LISTING_PAGE,
  type ListingRow,
  type ListingRows,
  type ListingRowsQuery,
} from '@vivarium/contract';
import { type KeyboardEvent, useEffect, useState } from 'react';
import { listingRowsQuery } from '../../../shared/api/children.ts';
import { joinPath } from '../../../shared/path.ts';
import { FaultNote } from '../../../shared/ui/fault-note.tsx';
import { useIsPhone } from '../../../shared/ui/use-is-phone.ts';
import { useSize } from '../../../shared/ui/use-size.ts';
import { firstRow, rowWindow, scrollOf } from '../../../shared/ui/window.ts';
import { CHILD_COLUMNS } from '../../../shared/url/tree-search.ts';
import { usePlace } from '../../../shared/url/use-place.ts';
import { faultOf } from '../../../shared/wire/fault.ts';
import { ChildRow } from './child-row.tsx';
import css from './children.module.css';
import { useChildrenTexts } from './en.ts';
import { NO_FILTER } from './filter-bar.tsx';
import { ALL, isSelected, NOTHING, type Selection } from './selection.ts';
import { usePicking } from './use-picking.ts';

export interface ChildrenTableProps {
  readonly path: string;
  readonly query: ListingRowsQuery;
  /** The first page of rows. Unless `isSettled`, it is that of an earlier query, and nothing can be selected. */
  readonly first: ListingRows;
  readonly isSettled: boolean;
  readonly selection: Selection;
  readonly onSelect: (next: Selection) => void;
  readonly onDelete: () => void;
  readonly onPoint: (isPointed: boolean) => void;
}

/** Renders and fetches only the visible rows. */
export function ChildrenTable(props: ChildrenTableProps) {
  const { path, query, first, isSettled, selection, onSelect, onDelete, onPoint } = props;
  const t = useChildrenTexts();
  const { go } = usePlace();
  const count = first.matches;
  const view = useRowView(count, JSON.stringify({ ...query, listing: null }));
  const { cursor, shown, rowPx } = view;
  const { rowAt, error } = useRows(query, first, shown.from, shown.to);
  const picking = usePicking(query, selection, onSelect);
  useEffect(() => () => onPoint(false), [onPoint]);
  const open = ({ name }: ListingRow) =>
    void go({ ...NO_FILTER, path: joinPath(path, name), tab: undefined });
  const pick = (at: number, isRange: boolean): void => {
    const row = rowAt(at);
    view.setCursor(at);
    if (!isSettled || row === undefined) return;
    if (isRange) picking.extend(cursor, at);
    else picking.toggle(at, row);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.target !== event.currentTarget || event.altKey) return;
    const { key, shiftKey } = event;
    const to = view.targetOf(key);
    const row = rowAt(cursor);
    if (to !== undefined) {
      view.moveTo(to);
      if (shiftKey && isSettled) picking.extend(cursor, to);
      else picking.endRange();
    } else if (key === ' ') pick(cursor, shiftKey);
    else if (key.toLowerCase() === 'a' && (event.ctrlKey || event.metaKey))
      onSelect(isSettled ? ALL : selection);
    else if (key === 'Enter' && row !== undefined) open(row);
    else if (key === 'Delete') onDelete();
    else if (key === 'Escape' && selection !== NOTHING) onSelect(NOTHING);
    else return;
    event.preventDefault();
    event.stopPropagation();
  };
  return (
    <>
      {error === null ? null : <FaultNote fault={faultOf(error)} />}
      <div
        ref={view.box}
        role="grid"
        tabIndex={0}
        className={css.grid}
        aria-label={t('table')}
        aria-multiselectable="true"
        aria-rowcount={count + 1}
        aria-busy={!isSettled}
        aria-activedescendant={cursor >= shown.from && cursor < shown.to ? `child-${cursor}` : undefined}
        onScroll={(event) => view.setScrollPx(event.currentTarget.scrollTop)}
        onKeyDown={onKeyDown}
        onPointerEnter={() => onPoint(true)}
        onPointerLeave={() => onPoint(false)}
      >
        <Head selection={selection} onSelect={(next) => isSettled && onSelect(next)} heightPx={rowPx} />
        <div
          role="rowgroup"
          className={css.rows}
          style={{ height: shown.heightPx, paddingTop: shown.offsetPx }}
        >
          {Array.from({ length: Math.max(0, shown.to - shown.from) }, (_, nth) => {
            const at = shown.from + nth;
            const row = rowAt(at);
            return (
              <ChildRow
                key={at}
                at={at}
                row={row}
                heightPx={rowPx}
                isCursor={at === cursor}
                isSelected={row !== undefined && isSelected(selection, row)}
                onPick={(isRange) => {
                  view.box.current?.focus({ preventScroll: true });
                  pick(at, isRange);
                }}
                onOpen={open}
              />
            );
          })}
        </div>
      </div>
    </>
  );
}

/** Scroll position and keyboard cursor. Both return to the top when `order` changes. */
function useRowView(count: number, order: string) {
  const rowPx = useIsPhone() ? 44 : 26;
  const [box, { height }] = useSize<HTMLDivElement>({ width: 0, height: 600 });
  const viewPx = Math.max(rowPx, height - rowPx);
  const [scrollPx, setScrollPx] = useState(0);
  const [wanted, setCursor] = useState(0);
  const cursor = Math.min(wanted, count - 1);
  // biome-ignore lint/correctness/useExhaustiveDependencies: runs when the order changes.
  useEffect(() => {
    box.current?.scrollTo({ top: 0 });
    setCursor(0);
  }, [order]);
  const fit = viewPx / rowPx;
  const page = Math.floor(fit);
  const steps: Partial<Record<string, number>> = {
    ArrowDown: 1,
    ArrowUp: -1,
    PageDown: page,
    PageUp: -page,
    Home: -count,
    End: count,
  };
  return {
    box,
    rowPx,
    cursor,
    shown: rowWindow(count, rowPx, scrollPx, viewPx),
    setCursor,
    setScrollPx,
    targetOf(key: string): number | undefined {
      const step = steps[key];
      return step === undefined ? undefined : Math.max(0, Math.min(count - 1, cursor + step));
    },
    moveTo(at: number): void {
      setCursor(at);
      const top = Math.min(at, Math.max(firstRow(count, rowPx, scrollPx, viewPx), at + 1 - fit));
      box.current?.scrollTo({ top: scrollOf(top, count, rowPx, viewPx) });
    },
  };
}

function useRows(query: ListingRowsQuery, first: ListingRows, from: number, to: number) {
  const low = Math.max(1, Math.floor(from / LISTING_PAGE));
  const pages = Array.from(
    { length: Math.max(0, Math.ceil(to / LISTING_PAGE) - low) },
    (_, nth) => low + nth,
  );
  const results = useQueries({ queries: pages.map((page) => listingRowsQuery(query, page)) });
  return {
    error: results.find(({ error }) => error !== null)?.error ?? null,
    rowAt(at: number): ListingRow | undefined {
      const page = Math.floor(at / LISTING_PAGE);
      return (page === 0 ? first : results[page - low]?.data)?.rows[at % LISTING_PAGE];
    },
  };
}

interface HeadProps {
  readonly selection: Selection;
  readonly heightPx: number;
  readonly onSelect: (next: Selection) => void;
}

function Head({ selection: { isAll, left, picked }, heightPx, onSelect }: HeadProps) {
  const t = useChildrenTexts();
  const { search, go } = usePlace();
  const by = search.by ?? 'name';
  const isDescending = search.desc !== undefined;
  const sortBy = (column: ChildColumn) =>
    void go({ by: column, desc: column === by && !isDescending ? '1' : undefined }, true);
  return (
    <div role="row" aria-rowindex={1} className={`${css.row} ${css.head}`} style={{ height: heightPx }}>
      <div role="columnheader" className={css.check}>
        <input
          type="checkbox"
          aria-label={t('selectAll')}
          title={t('selectAll')}
          checked={isAll}
          ref={(box) => {
            if (box !== null) box.indeterminate = isAll ? left.size > 0 : picked.size > 0;
          }}
          onChange={() => onSelect(isAll ? NOTHING : ALL)}
        />
      </div>
      {CHILD_COLUMNS.map((column) => (
        <div
          key={column}
          role="columnheader"
          className={column === 'size' || column === 'children' ? css.number : undefined}
          aria-sort={column !== by ? undefined : isDescending ? 'descending' : 'ascending'}
        >
          <button
            type="button"
            title={column === 'changed' ? t('changedHint') : undefined}
            onClick={() => sortBy(column)}
          >
            {t(`column.${column}`)}
            <span aria-hidden="true">{column !== by ? '' : isDescending ? ' ↓' : ' ↑'}</span>
          </button>
        </div>
      ))}
    </div>
  );
}
