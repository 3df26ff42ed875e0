import { keepPreviousData, useQueries, useQuery } from '@tanstack/react-query';
import { LISTING_PAGE, type ListingRow, type ListingRows, type ListingRowsQuery } from '@vivarium/contract';
import { type ReactNode, useCallback, useEffect, useState } from 'react';
import { listingRowsQuery } from '../../../shared/api/children.ts';
import { useTranslate } from '../../../shared/i18n/language.ts';
import { joinPath, readable } from '../../../shared/path.ts';
import { sourceHas } from '../../../shared/source.ts';
import { useRightBlock, useWriteBlock } from '../../../shared/stores/write-block.ts';
import { copyText } from '../../../shared/ui/copy.ts';
import type { MenuItem } from '../../../shared/ui/menu.tsx';
import { LongTable, type PagedRows } from '../../../shared/ui/table/long-table.tsx';
import { CHILD_COLUMNS } from '../../../shared/url/tree-search.ts';
import { usePlace } from '../../../shared/url/use-place.ts';
import { useNodeTexts } from '../en.ts';
import { useChildColumns } from './child-columns.tsx';
import css from './children.module.css';
import { useChildrenTexts } from './en.ts';
import { ALL, isSelected, NOTHING, type Selection, withRows } from './selection.ts';
import { type LiveRow, useLiveRows } from './use-live-rows.ts';
import { usePicking } from './use-picking.ts';

const COPY_WAYS = ['rename', 'copy', 'move'] as const;
export type CopyWay = (typeof COPY_WAYS)[number];

export interface ChildrenTableProps {
  readonly path: string;
  readonly query: ListingRowsQuery;
  /** The first page of rows. Unless `isSettled`, it is that of an earlier query, and nothing can be selected. */
  readonly first: ListingRows | undefined;
  readonly error: Error | null;
  readonly held: NonNullable<PagedRows<LiveRow>['held']>;
  /** Whether to follow the children out of view too. There must be only one page of them. */
  readonly followsAll: boolean;
  readonly empty: ReactNode;
  readonly isSettled: boolean;
  readonly selection: Selection;
  readonly onSelect: (next: Selection) => void;
  readonly onAsk: (what: 'delete' | 'export', selection: Selection) => void;
  readonly onCopy: (way: CopyWay, path: string) => void;
  readonly onPoint: (isPointed: boolean) => void;
}

/** Fetches only the rows in view. */
export function ChildrenTable(props: ChildrenTableProps) {
  const { path, query, first, empty, isSettled, selection, onSelect, onAsk, onPoint } = props;
  const t = useChildrenTexts();
  const { search, go } = usePlace();
  const { rows, names, inView, error } = useRows(query, first);
  // The columns follow all children, so that filtering and sorting do not move them.
  const all = useQuery({
    ...listingRowsQuery({ listing: query.listing }, 0),
    placeholderData: keepPreviousData,
  });
  const followed = props.followsAll ? (all.data?.rows.map(({ name }) => name) ?? inView) : inView;
  const current = useLiveRows(path, query.listing, followed);
  const at = (index: number): LiveRow | undefined => {
    const row = rows?.at(index);
    return row && current(row);
  };
  const picking = usePicking(query, selection, onSelect);
  useEffect(() => () => onPoint(false), [onPoint]);
  const open = ({ name }: ListingRow) => void go({ path: joinPath(path, name), tab: undefined });
  const { isAll, left, picked } = selection;
  return (
    <div className={css.table} onPointerEnter={() => onPoint(true)} onPointerLeave={() => onPoint(false)}>
      <LongTable<LiveRow>
        label={t('table')}
        columns={useChildColumns(path, all.data, names, open)}
        rows={rows && { ...rows, at, held: props.held }}
        rowData={({ name, isDeleted }) => ({ 'data-child': name, 'data-deleted': isDeleted })}
        question={JSON.stringify({ ...query, listing: null })}
        loading={t('loading')}
        empty={empty}
        error={props.error ?? error}
        isBusy={!isSettled}
        sort={{ by: search.by ?? 'name', isDescending: search.desc !== undefined }}
        onSort={({ by, isDescending }) =>
          void go({ by: CHILD_COLUMNS.find((id) => id === by), desc: isDescending ? '1' : undefined }, true)
        }
        onOpen={open}
        menu={useMenu(props, open)}
        selection={{
          all: isAll && left.size === 0 ? 'all' : isAll || picked.size > 0 ? 'some' : 'none',
          allLabel: t('selectAll'),
          label: ({ name }) => t('select', { name: readable(name) }),
          has: (row) => isSelected(selection, row),
          isLocked: ({ facts }) => facts === null,
          onToggle: (at, row) => isSettled && picking.toggle(at, row),
          onRange: (from, to) => isSettled && picking.extend(from, to),
          onRangeEnd: picking.endRange,
          onAll: (isOn) => onSelect(!isOn ? NOTHING : isSettled ? ALL : selection),
          onDelete: () => onAsk('delete', selection),
        }}
      />
    </div>
  );
}

/** Returns the menu of a row. It acts on that row alone, whatever is selected. */
function useMenu({ path, isSettled, onAsk, onCopy }: ChildrenTableProps, open: (row: ListingRow) => void) {
  const t = useChildrenTexts();
  const tt = useTranslate();
  const nt = useNodeTexts();
  const blocks = { export: useRightBlock('export'), delete: useWriteBlock('edit', path) };
  const acts = sourceHas('writes') ? (['export', 'delete'] as const) : (['export'] as const);
  const copy = ({ name }: ListingRow) => copyText(joinPath(path, name), tt('path.copied'));
  return (row: ListingRow): MenuItem[] => [
    { id: 'open', text: t('menu.open'), keys: 'Enter', run: () => open(row) },
    { id: 'copy', text: t('menu.copyPath'), run: () => void copy(row) },
    ...(sourceHas('writes') ? COPY_WAYS : []).map((way) => ({
      id: `${way} znode`,
      text: nt(`more.${way}`),
      block: blocks.delete,
      disabled: row.facts === null || row.isMasked === true,
      run: () => onCopy(way, joinPath(path, row.name)),
    })),
    ...acts.map((what) => ({
      id: what,
      text: t(`menu.${what}`),
      block: blocks[what],
      disabled: !isSettled || row.facts === null,
      run: () => onAsk(what, withRows(NOTHING, [row], true)),
    })),
  ];
}

function useRows(query: ListingRowsQuery, first: ListingRows | undefined) {
  const [[from, to], setRange] = useState([0, 0]);
  const onRange = useCallback((start: number, end: number): void => setRange([start, end]), []);
  const [low, end] = [Math.max(1, Math.floor(from / LISTING_PAGE)), Math.ceil(to / LISTING_PAGE)];
  const length = Math.max(0, Math.min(end, Math.ceil((first?.matches ?? 0) / LISTING_PAGE)) - low);
  const results = useQueries({
    queries: Array.from({ length }, (_, nth) => listingRowsQuery(query, low + nth)),
  });
  const rows: PagedRows<ListingRow> | undefined = first && {
    count: first.matches,
    onRange,
    at(at) {
      const page = Math.floor(at / LISTING_PAGE);
      return (page === 0 ? first : results[page - low]?.data)?.rows[at % LISTING_PAGE];
    },
  };
  const pages = [first, ...results.map(({ data }) => data)];
  const names = [...new Set(pages.flatMap((page) => page?.rows.map(({ name }) => name) ?? []))];
  const inView = Array.from({ length: to - from }, (_, nth) => rows?.at(from + nth)?.name ?? []).flat();
  return { rows, names, inView, error: results.find(({ error }) => error !== null)?.error ?? null };
}
