import type { SearchBody } from '@vivarium/contract';
import { type ReactNode, useCallback, useEffect, useMemo, useState } from 'react';
import { fetchMatches } from '../../../shared/api/tree.ts';
import { compareNames, displayPath, nameOf } from '../../../shared/path.ts';
import { useStore } from '../../../shared/store.ts';
import { isFocusLost } from '../../../shared/ui/keyboard/keep-focus.ts';
import { focusAfter } from '../../../shared/ui/keyboard/navigation-focus.ts';
import { useIsPhone } from '../../../shared/ui/layout/use-is-phone.ts';
import { ZnodeLink } from '../../../shared/ui/links/znode-link.tsx';
import type { Sort } from '../../../shared/ui/table/types.ts';
import { pathOf, useHeldRows } from '../../../shared/ui/table/use-held-rows.ts';
import { HighlightedText } from '../../../shared/ui/text/highlighted-text.tsx';
import { useTreeParams } from '../../../shared/url/use-tree-params.ts';
import { finishedWrites } from '../actions/pending-action.ts';
import { useSelection } from '../selection/selected.ts';
import { hasPath, withRows } from '../selection/selection.ts';
import { useListedRows } from '../selection/use-selection-count.ts';
import sheetCss from '../sheet/sheet.module.css';
import { Sheet } from '../sheet/sheet.tsx';
import { factsOf, type SheetRow } from '../sheet/sheet-row.ts';
import { isLocked } from '../sheet/use-picking.ts';
import { cellControl } from '../sheet/value-cell.tsx';
import { useSearchTexts } from './en.ts';
import type { Hit } from './hit.ts';
import css from './search.module.css';
import { PATHS_PER_READ } from './use-matches.ts';

export interface HitTableProps {
  readonly hits: readonly Hit[];
  /** The folder to which the paths are relative. */
  readonly folder: string;
  /** The search that found the hits. */
  readonly search: SearchBody;
  readonly mark: string;
  readonly isSearching: boolean;
  readonly empty?: ReactNode;
  readonly hasSizes?: boolean;
  /** Receives the hits that are in view. */
  readonly onShow: (paths: readonly string[]) => void;
}

export const rowOf = ({ stat, text = null, ...hit }: Hit): SheetRow => ({
  ...hit,
  text,
  facts: stat ? factsOf(stat) : null,
  isUnread: stat === undefined,
});

/** Returns the rows that can be selected. One that was never in view gets its current version, if it still matches. */
export async function readUnread(search: SearchBody, rows: SheetRow[]): Promise<SheetRow[]> {
  const unloadedPaths = rows.flatMap(({ path, isUnread }) => (isUnread ? path : []));
  while (unloadedPaths.length > 0) {
    const { matches } = await fetchMatches({ ...search, paths: unloadedPaths.splice(0, PATHS_PER_READ) });
    rows.push(...matches.map(rowOf));
  }
  return rows.filter((row) => !isLocked(row));
}

const ORDERS: Readonly<Record<string, (a: Hit, b: Hit) => number>> = {
  path: (a, b) => compareNames(a.path, b.path),
  size: (a, b) => (a.stat?.dataLength ?? a.bytes ?? 0) - (b.stat?.dataLength ?? b.bytes ?? 0),
};

/** The results of a search, in the same table as the children of a folder. */
export function HitTable({
  hits: found,
  folder,
  search,
  mark,
  isSearching,
  empty,
  hasSizes,
  onShow,
}: HitTableProps) {
  const t = useSearchTexts();
  const { go } = useTreeParams();
  const selection = useSelection();
  const [sort, setSort] = useState<Sort>({ by: 'path', isDescending: false });
  // A repeated search keeps its rows meanwhile, and with them the focus and the scroll position.
  const requested = JSON.stringify([search, mark]);
  const [last, setLast] = useState<{ readonly asked: string; readonly hits: readonly Hit[] }>();
  if (!isSearching && last?.hits !== found) setLast({ asked: requested, hits: found });
  const hits = isSearching && last?.asked === requested ? last.hits : found;
  const [inUse, setInUse] = useState(-1);
  const [range, setRange] = useState([0, 0]);
  const onRange = useCallback((from: number, to: number) => setRange([from, to]), []);
  const { latest, present } = useMemo(() => {
    const sorted = hits.toSorted(ORDERS[sort.by]).map(rowOf);
    return {
      latest: sort.isDescending ? sorted.reverse() : sorted,
      present: new Set(sorted),
    };
  }, [hits, sort]);
  const question = JSON.stringify([search, mark, sort]);
  const held = useHeldRows(latest, {
    keyOf: pathOf,
    inUse: isSearching ? -1 : inUse,
    resetKey: [question, isSearching, useStore(finishedWrites, (now) => now)].join(),
  });
  const rows = held.rows.map((row): SheetRow => (present.has(row) ? row : { ...row, isDeleted: true }));
  const inView = JSON.stringify(rows.slice(...range).map(({ path }) => path));
  useEffect(() => onShow(JSON.parse(inView)), [onShow, inView]);
  const read = (low: number, high: number) => readUnread(search, rows.slice(low, high + 1));
  const open = ({ path, what }: SheetRow): Promise<void> =>
    go({ path, at: search.at, ...(what === 'data' && { tab: 'data', find: mark }) });
  useListedRows(latest);
  return (
    <Sheet
      label={t('hits')}
      testId="hits"
      name={{
        id: 'path',
        head: t('path'),
        variant: 'mono',
        width: useIsPhone() ? 170 : 330,
        title: ({ path }) => displayPath(path),
        cell: (row) => (
          <ZnodeLink
            path={row.path}
            aria-label={displayPath(row.path)}
            className={sheetCss.name}
            {...cellControl(() => void open(row).then(focusTreeIfUnfocused))}
          >
            <HitPath {...{ folder, mark }} path={row.path} />
          </ZnodeLink>
        ),
      }}
      facts={hasSizes ? ['size'] : []}
      rows={
        isSearching && rows.length === 0
          ? undefined
          : {
              count: rows.length,
              at: (index) => rows[index],
              indexOf: (key) => rows.findIndex(({ path }) => path === key),
              isFilling: isSearching,
              sortable: Object.keys(ORDERS),
              onRange,
              held,
            }
      }
      rowData={({ what, path, isDeleted }) => ({
        'data-what': what,
        'data-result': path,
        'data-deleted': isDeleted,
        'data-has-menu': true,
      })}
      {...{ question, mark, sort, empty }}
      onSort={setSort}
      onOpen={(row) => void focusAfter(open(row))}
      onUse={setInUse}
      picking={{
        isAll: latest.every((row) => hasPath(selection, row.path) || (isLocked(row) && !row.isUnread)),
        allLabel: t('selectAll'),
        label: ({ path }) => t('select', { path: displayPath(path) }),
        read,
        withAll: async (base) => withRows(base, await read(0, rows.length), true),
      }}
    />
  );
}

function focusTreeIfUnfocused(): void {
  if (isFocusLost()) document.getElementById('tree')?.focus();
}

/** If the path is too long, its folders give way before its name does. */
function HitPath({ path, folder, mark }: Readonly<Record<'path' | 'folder' | 'mark', string>>) {
  const from = path.startsWith(`${folder}/`) ? folder.length + 1 : 0;
  return (
    <span className={css.path}>
      <span className="unseen">{displayPath(path.slice(0, from))}</span>
      <span className="soft cut">{displayPath(path.slice(from, -nameOf(path).length))}</span>
      <span className="cut">
        <HighlightedText text={displayPath(nameOf(path))} mark={mark} />
      </span>
    </span>
  );
}
