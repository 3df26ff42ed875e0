import { keepPreviousData, useQueries, useQuery } from '@tanstack/react-query';
import {
  type ChildFilter,
  LISTING_PAGE,
  type ListingRow,
  type ListingRows,
  type ListingRowsQuery,
} from '@vivarium/contract';
import { type ReactNode, useCallback, useEffect, useState, useSyncExternalStore } from 'react';
import { listingRowsQuery } from '../../../shared/api/children.ts';
import { joinPath, readable } from '../../../shared/path.ts';
import { treePlace } from '../../../shared/stores/tree-place.ts';
import { LongTable, type LongTableProps, type PagedRows } from '../../../shared/ui/table/long-table.tsx';
import { CHILD_COLUMNS } from '../../../shared/url/tree-search.ts';
import { usePlace } from '../../../shared/url/use-place.ts';
import { rowMenu } from '../actions/asked.ts';
import { useRowKeys } from '../actions/use-action-keys.ts';
import { useSelect, useSelection } from '../selection/selected.ts';
import { hasRow, NOTHING, withAll } from '../selection/selection.ts';
import { useCellEditing } from './cell-editing.tsx';
import { CellReview } from './cell-review.tsx';
import { useChildColumns } from './child-columns.tsx';
import css from './children.module.css';
import { useChildrenTexts } from './en.ts';
import { type LiveRow, useLiveRows } from './use-live-rows.ts';
import { usePicking } from './use-picking.ts';

/** This many tables keep their scroll position. */
const KEPT_TABLES_MAX = 30;

export interface ChildrenTableProps {
  readonly path: string;
  readonly query: ListingRowsQuery;
  readonly filter: ChildFilter;
  /** The first page of rows. Unless `isSettled`, it is that of an earlier query, and nothing can be selected. */
  readonly first: ListingRows | undefined;
  readonly error: Error | null;
  readonly held: NonNullable<PagedRows<LiveRow>['held']>;
  /** Whether to follow the children out of view too. There must be only one page of them. */
  readonly followsAll: boolean;
  readonly empty: ReactNode;
  readonly isSettled: boolean;
  /** Reports whether the pointer is over the rows or a cell is being edited. The rows must keep their places then. */
  readonly onUse: (isInUse: boolean) => void;
}

/** Fetches only the rows in view. */
export function ChildrenTable(props: ChildrenTableProps) {
  const { path, query, first, empty, isSettled, filter, onUse } = props;
  const t = useChildrenTexts();
  const { search, go } = usePlace();
  const { rows, names, inView, error } = useRows(query, first);
  // The columns follow all children, so that filtering and sorting do not move them.
  const all = useQuery({
    ...listingRowsQuery({ listing: query.listing }, 0),
    placeholderData: keepPreviousData,
  });
  const followed = props.followsAll ? (all.data?.rows.map(({ name }) => name) ?? inView) : inView;
  const { current, subscribe } = useLiveRows(path, query.listing, followed);
  const at = (index: number): LiveRow | undefined => {
    const row = rows?.at(index);
    return row && current(row);
  };
  const selection = useSelection();
  const select = useSelect();
  const picking = usePicking(path, query, selection, Object.keys(filter).length > 0);
  const onRowKey = useRowKeys();
  const pathOf = ({ name }: ListingRow): string => joinPath(path, name);
  const has = (row: ListingRow): boolean => hasRow(selection, path, row);
  const open = (row: ListingRow): void => {
    void go({ path: pathOf(row), tab: undefined });
  };
  const cells = useCellEditing(path);
  const [isPointed, setPointed] = useState(false);
  const isInUse = isPointed || cells.edit !== null;
  useEffect(() => {
    onUse(isInUse);
    return () => onUse(false);
  }, [onUse, isInUse]);
  const question = JSON.stringify({ ...query, listing: null });
  const hasValues = useSyncExternalStore(
    subscribe,
    () => all.data?.rows.some((row) => current(row).facts?.bytes !== 0) ?? true,
  );
  const persistent = first?.rows.filter(({ facts }) => facts?.owner === null) ?? [];
  const isAll = selection.all
    ? selection.all.left.size === 0
    : first?.rows.length === first?.matches && persistent.length > 0 && persistent.every(has);
  return (
    <>
      <div
        className={css.table}
        onPointerEnter={() => setPointed(true)}
        onPointerLeave={() => setPointed(false)}
      >
        <LongTable<LiveRow>
          label={t('table')}
          columns={useChildColumns({ path, all: all.data, names, hasValues, cells, onOpen: open })}
          rows={rows && { ...rows, at, subscribe, held: props.held }}
          rowData={({ name, isDeleted }) => ({ 'data-child': name, 'data-deleted': isDeleted })}
          question={question}
          scroll={keptScroll(path + question)}
          loading={t('loading')}
          empty={empty}
          error={props.error ?? error}
          isBusy={!isSettled}
          sort={{ by: search.by ?? 'name', isDescending: search.desc !== undefined }}
          onSort={({ by, isDescending }) =>
            void go({ by: CHILD_COLUMNS.find((id) => id === by), desc: isDescending ? '1' : undefined }, true)
          }
          onOpen={open}
          onMenu={(row, place) => {
            const facts = row.facts ? { ...row.facts, isEphemeral: row.facts.owner !== null } : undefined;
            rowMenu.set({ at: place, path: pathOf(row), isOfSelection: has(row), facts });
          }}
          onKey={(event, row) => {
            if (event.key !== 'ArrowRight' || !cells.mayEdit(row)) return onRowKey(event, pathOf(row));
            event.preventDefault();
            cells.begin(row);
          }}
          selection={{
            all: isAll ? 'all' : selection !== NOTHING ? 'some' : 'none',
            allLabel: t('selectAll'),
            label: ({ name }) => t('select', { name: readable(name) }),
            has,
            isLocked: ({ facts }) => facts === null,
            onToggle: (at, row) => isSettled && picking.toggle(at, row),
            onRange: (from, to) => isSettled && picking.extend(from, to),
            onRangeEnd: picking.endRange,
            onAll(isOn) {
              if (!isOn) select(NOTHING);
              else if (isSettled && first)
                select(withAll(selection, { path, listing: query.listing, filter, first }));
            },
          }}
        />
      </div>
      {cells.edit && <CellReview key={cells.edit.path} edit={cells.edit} onChange={cells.set} />}
    </>
  );
}

function keptScroll(table: string): NonNullable<LongTableProps<LiveRow>['scroll']> {
  return {
    get first() {
      return new Map(treePlace.get('tables')).get(table) ?? 0;
    },
    onTop(at) {
      const others = treePlace.get('tables')?.filter(([each]) => each !== table) ?? [];
      treePlace.set('tables', [...others.slice(1 - KEPT_TABLES_MAX), [table, at]]);
    },
  };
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
