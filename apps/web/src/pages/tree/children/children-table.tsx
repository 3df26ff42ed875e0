import { keepPreviousData, useQueries, useQuery, useQueryClient } from '@tanstack/react-query';
import {
  type ChildFilter,
  LISTING_PAGE,
  type ListingRows,
  type ListingRowsQuery,
  SELECTED_NAMES_MAX,
  SELECTION_BYTES_MAX,
} from '@vivarium/contract';
import { type ReactNode, useCallback, useState } from 'react';
import { listingRowsQuery } from '../../../shared/api/children.ts';
import { displayPath, joinPath, nameOf, parentOf } from '../../../shared/path.ts';
import { registrationInName } from '../../../shared/registration.ts';
import { cellsOf } from '../../../shared/sibling-labels.ts';
import { useStore } from '../../../shared/store.ts';
import { focusAfter } from '../../../shared/ui/keyboard/navigation-focus.ts';
import { useIsPhone } from '../../../shared/ui/layout/use-is-phone.ts';
import type { PlaceStore } from '../../../shared/ui/layout/use-placed-rows.ts';
import { showToast } from '../../../shared/ui/overlays/toast.ts';
import type { PagedRows } from '../../../shared/ui/table/long-table.tsx';
import { pathOf, useHeldRows } from '../../../shared/ui/table/use-held-rows.ts';
import { SiblingName } from '../../../shared/ui/text/sibling-name.tsx';
import { CHILD_COLUMNS } from '../../../shared/url/tree-search.ts';
import { useTreeParams } from '../../../shared/url/use-tree-params.ts';
import { finishedWrites } from '../actions/pending-action.ts';
import { useSelection } from '../selection/selected.ts';
import { EMPTY_SELECTION, hasPath, type Selection, withRows } from '../selection/selection.ts';
import { useListedRows } from '../selection/use-selection-count.ts';
import css from '../sheet/sheet.module.css';
import { Sheet } from '../sheet/sheet.tsx';
import type { SheetRow } from '../sheet/sheet-row.ts';
import { tablePlace } from '../sheet/table-place.ts';
import { cellControl } from '../sheet/value-cell.tsx';
import { useChildrenTexts } from './en.ts';
import { useLiveRows } from './use-live-rows.ts';
import {
  type Arrival,
  choosePaths,
  type NextListing,
  pagesBetween,
  useNextListing,
  usePlaces,
} from './use-next-listing.ts';

const CELL_PX = 7.3;
/** Most characters of a name that are shown beside long values, and beside short ones. */
const NAME_CELLS = { narrow: 27, wide: 56 };
const NO_ROWS: readonly SheetRow[] = [];

interface ChildrenTableProps {
  readonly path: string;
  readonly query: ListingRowsQuery;
  readonly filter: ChildFilter;
  /** The first page of rows. Unless `isSettled`, it is that of an earlier query, and nothing can be selected. */
  readonly first: ListingRows | undefined;
  readonly error: Error | null;
  readonly held: NonNullable<PagedRows<SheetRow>['held']>;
  readonly upcoming: NextListing;
  /** Whether to follow the children out of view too. There must be only one page of them. */
  readonly followsAll: boolean;
  readonly empty: ReactNode;
  readonly isSettled: boolean;
  readonly inUse: number;
  readonly onUse: (index: number) => void;
}

/** Counts the ticked children of a folder that are ephemeral, or those that are not. */
export const ticksIn = ({ checked }: Selection, folder: string, isEphemeral: boolean): number =>
  [...checked.values()].filter(
    ({ path, facts }) => parentOf(path) === folder && !!facts?.owner === isEphemeral,
  ).length;

export function isAllChecked(
  selection: Selection,
  folder: string,
  { matches, ephemeral, unreadable }: ListingRows,
): boolean {
  if (hasPath(selection, folder))
    return ![...selection.unchecked.keys()].some((path) => parentOf(path) === folder);
  return selection.all
    ? selection.unchecked.size === 0
    : ticksIn(selection, folder, false) >= Math.max(1, matches - ephemeral - unreadable);
}

/** Fetches only the rows in view. */
export function ChildrenTable(props: ChildrenTableProps) {
  const { path, query, first, filter, isSettled } = props;
  const t = useChildrenTexts();
  const queries = useQueryClient();
  const { search, go } = useTreeParams();
  const isPhone = useIsPhone();
  const selection = useSelection();
  const question = path + JSON.stringify({ ...query, listing: null });
  const { loaded, inView, error, place, ...paging } = usePages(props, question);
  // The columns follow all children, so that filtering and sorting do not move them.
  const all = useQuery({
    ...listingRowsQuery({ listing: query.listing }, 0),
    placeholderData: keepPreviousData,
  }).data;
  const followed = [...inView, ...rowsOf(path, props.followsAll ? all : undefined)].map((row) => row.path);
  const { current, subscribe } = useLiveRows(followed);
  const at = (index: number): SheetRow | undefined => {
    const row = loaded.get(index);
    return row && current(row);
  };
  useListedRows([...loaded.values()].map(current));
  const read = async (low: number, high: number, rowAt = at): Promise<readonly SheetRow[]> => {
    const sheetRows = Array.from({ length: high + 1 - low }, (_, nth) => rowAt(low + nth));
    if (sheetRows.every((row) => row !== undefined)) return sheetRows;
    const rows = rowsOf(
      path,
      await queries.fetchQuery(listingRowsQuery({ ...query, toSelect: 'true', from: String(low) }, 0)),
    );
    return sheetRows.flatMap((row, nth) => row ?? rows[nth] ?? []);
  };
  const withAll = async (base: Selection): Promise<Selection> => {
    // A request names each ticked znode twice, and adds its version.
    const most = Math.min(SELECTED_NAMES_MAX, SELECTION_BYTES_MAX / (3 * (at(0)?.path.length ?? 0) + 150));
    if (first && paging.count > most) {
      if ([...base.checked.keys()].some((each) => parentOf(each) !== path)) showToast(t('othersUnticked'));
      return { ...EMPTY_SELECTION, all: { path, listing: query.listing, filter, first } };
    }
    // A filter has judged the versions of its listing. A row that has changed since may not match any more.
    const rows = await read(
      0,
      paging.count - 1,
      Object.keys(filter).length > 0 ? (index) => loaded.get(index) : at,
    );
    return withRows(
      base,
      rows.filter(({ facts, isDeleted }) => facts?.owner === null && !isDeleted),
      true,
    );
  };
  const open = (row: SheetRow): Promise<void> => go({ path: row.path, tab: undefined });
  const names = [...loaded.values()].map((row) => nameOf(row.path));
  return (
    <Sheet
      label={t('table')}
      name={{
        id: 'name',
        head: t('column.name'),
        variant: 'mono',
        width: isPhone ? 150 : nameWidthOf(all),
        title: (row) => displayPath(nameOf(row.path)),
        cell: (row) => (
          <button type="button" className={css.name} {...cellControl(() => void open(row))}>
            <SiblingName name={nameOf(row.path)} siblings={names} />
          </button>
        ),
      }}
      facts={[search.by, all?.ephemeral && 'owner', ...(search.columns?.split(',') ?? [])]}
      rows={first && { ...paging, at, subscribe }}
      rowData={(row) => ({ 'data-child': nameOf(row.path), 'data-deleted': row.isDeleted })}
      question={question}
      place={place}
      loading={t('loading')}
      empty={props.empty}
      error={props.error ?? error}
      isBusy={!isSettled}
      sort={{ by: search.by ?? 'name', isDescending: search.desc !== undefined }}
      onSort={({ by, isDescending }) =>
        void go({ by: CHILD_COLUMNS.find((id) => id === by), desc: isDescending ? '1' : undefined }, true)
      }
      onOpen={(row) => void focusAfter(open(row))}
      onUse={props.onUse}
      picking={{
        isAll: first !== undefined && isAllChecked(selection, path, first),
        allLabel: t('selectAll'),
        label: (row) => t('select', { name: displayPath(nameOf(row.path)) }),
        read,
        withAll,
      }}
    />
  );
}

/** Long names get more room only if the values leave it. A registration needs just that of its address. */
function nameWidthOf(page: ListingRows | undefined): number {
  const { rows = [] } = page ?? {};
  const hasRoom = rows.every(
    ({ name, facts }) => (facts?.bytes ?? 0) <= NAME_CELLS.narrow && !registrationInName(name),
  );
  // The names on later pages may be longer.
  const least = rows.length === page?.matches ? 16 : NAME_CELLS.narrow;
  const cells = Math.max(least, ...rows.map(({ name }) => cellsOf(name)));
  return Math.ceil((Math.min(cells, NAME_CELLS[hasRoom ? 'wide' : 'narrow']) + 3) * CELL_PX);
}

const converted = new WeakMap<ListingRows, readonly SheetRow[]>();

/** Returns the same objects for the same page, so that unchanged rows are not rendered again. */
function rowsOf(folder: string, page: ListingRows | undefined): readonly SheetRow[] {
  if (page === undefined) return NO_ROWS;
  const rows = converted.get(page) ?? page.rows.map((row) => ({ ...row, path: joinPath(folder, row.name) }));
  converted.set(page, rows);
  return rows;
}

/** Loads the pages in view and that of the cursor. The rows of a single page keep their places here; those of several, with their listing. */
function usePages(props: ChildrenTableProps, question: string) {
  const { path, query, first, inUse, isSettled, held } = props;
  const [[from, to, cursor], setRange] = useState([0, 0, 0]);
  const onRange = useCallback((...range: [number, number, number]): void => setRange(range), []);
  const matches = first?.matches ?? 0;
  const isShort = matches <= LISTING_PAGE;
  const writes = useStore(finishedWrites, (now) => now);
  const top = useHeldRows(rowsOf(path, first), {
    keyOf: pathOf,
    inUse: isShort ? inUse : -1,
    resetKey: [question, isSettled, writes].join(),
  });
  const [arrival, setArrival] = useState<Arrival>();
  const { pages: arrived = [], places } = arrival?.query === JSON.stringify(query) ? arrival : {};
  const pages = [
    ...new Set([...pagesBetween(from, to - 1), ...pagesBetween(cursor, cursor), ...arrived]),
  ].filter((page) => page > 0 && page * LISTING_PAGE < matches);
  const results = useQueries({ queries: pages.map((page) => listingRowsQuery(query, page)) });
  const loaded = new Map(top.rows.entries());
  for (const [nth, page] of pages.entries())
    for (const [index, row] of rowsOf(path, results[nth]?.data).entries())
      loaded.set(page * LISTING_PAGE + index, row);
  const inView = Array.from({ length: to - from }, (_, nth) => loaded.get(from + nth) ?? []).flat();
  useNextListing(query, props.upcoming, setArrival, {
    inView: inView.map(pathOf),
    cursor: loaded.get(cursor)?.path,
    isShort,
    isSettled,
  });
  const { place, stored, isLocating } = useStoredPlace(props, question);
  return {
    ...{ place, isLocating },
    loaded,
    onRange,
    count: isShort ? top.rows.length : matches,
    held: top.waiting > 0 ? top : held,
    inView,
    placeOf: (key: string) => places?.get(key) ?? stored.get(key),
    indexOf: (key: string) => [...loaded].find(([, row]) => row.path === key)?.[0] ?? -1,
    error: results.find(({ error }) => error !== null)?.error ?? null,
  };
}

/** Locates the rows at which the user left this table, until the table has returned to them. */
function useStoredPlace({ query, isSettled }: ChildrenTableProps, question: string) {
  const store = tablePlace(question);
  const [sought, setSought] = useState(store.get);
  const paths = isSettled ? choosePaths({ inView: sought?.keys ?? [], cursor: undefined }) : [];
  const { located, places } = usePlaces(query, paths);
  const place: PlaceStore = {
    get: store.get,
    set(next) {
      setSought(null);
      store.set(next);
    },
  };
  return { place, stored: places, isLocating: !isSettled || (paths.length > 0 && located.isPending) };
}
