import { keepPreviousData, type UseQueryResult, useQuery } from '@tanstack/react-query';
import {
  LISTING_MAX,
  LISTING_PAGE,
  type ListingRows,
  type ListingRowsQuery,
  type ListingView,
  type NodeView,
} from '@vivarium/contract';
import { RefreshCw } from 'lucide-react';
import { type MouseEvent, type ReactNode, useEffect, useEffectEvent, useRef, useState } from 'react';
import { listingRowsQuery } from '../../../shared/api/children.ts';
import { faultOf } from '../../../shared/http/fault.ts';
import { formatAge } from '../../../shared/i18n/format.ts';
import { useTranslate } from '../../../shared/i18n/language.ts';
import { sourceHas } from '../../../shared/source.ts';
import { useStore } from '../../../shared/store.ts';
import { useClockValue } from '../../../shared/stores/clock.ts';
import { Button } from '../../../shared/ui/controls/button.tsx';
import { LazyBoundary } from '../../../shared/ui/loading/lazy-boundary.tsx';
import { lazyComponent } from '../../../shared/ui/loading/lazy-component.tsx';
import { ErrorNote } from '../../../shared/ui/notes/fault-note.tsx';
import { Loading } from '../../../shared/ui/table/table.tsx';
import { NO_FILTER, type TreeSearch } from '../../../shared/url/tree-search.ts';
import { useTreeParams } from '../../../shared/url/use-tree-params.ts';
import { finishedWrites } from '../actions/pending-action.ts';
import { holdForValue } from '../node/value-typing.ts';
import { selectionStore, setSelection, useSelection } from '../selection/selected.ts';
import { EMPTY_SELECTION, hasPath, withoutFilterable } from '../selection/selection.ts';
import css from './children.module.css';
import { ChildrenTable, isAllChecked, ticksIn } from './children-table.tsx';
import { useChildrenTexts } from './en.ts';
import { filterOf } from './filter-bar.tsx';
import { useHeldOrder } from './use-held-order.ts';
import { type ListingState, useListing } from './use-listing.ts';

const CleanupDialog = lazyComponent(async () => (await import('./cleanup-dialog.tsx')).CleanupDialog);

/** The children of a znode as a table that the server filters and sorts. */
export function ChildrenTab({ node }: { readonly node: NodeView }) {
  const { search, go } = useTreeParams();
  const { path } = node;
  const [inUse, setInUse] = useState(-1);
  const hasAll = useStore(selectionStore, (current) => current.all !== undefined);
  const state = useListing(node, hasAll || inUse >= 0);
  const { error } = state;
  const catchUp = useEffectEvent(state.catchUp);
  useEffect(() => finishedWrites.subscribe(() => catchUp()), []);
  // The first children by name answer no other sort, and no filter.
  const isRequested = Object.keys(filterOf(search)).length > 0 || (search.by ?? search.desc) !== undefined;
  const listing = state.listing?.isPartial && isRequested ? undefined : state.listing;
  const isLoading = error === null && (listing === undefined || listing.state === 'reading');
  // A click is meant for a cell that is not there yet.
  const onMouseDown = (event: MouseEvent): void => {
    const isOnControl = (event.target as Element).closest('a, button, dialog, input, label') !== null;
    if (!isLoading || isOnControl || matchMedia('(pointer: coarse)').matches) return;
    event.preventDefault();
    holdForValue(path, null);
  };
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the keyboard cannot aim at a cell before it is there.
    <div className={css.part} data-testid="children" onMouseDown={onMouseDown}>
      {error === null && listing?.state === 'ready' ? (
        <Listed path={path} listing={listing} state={state} inUse={inUse} onUse={setInUse} />
      ) : (
        <>
          <Toolbar state={state} isAged={false} />
          {error === null ? <Unlisted listing={listing} onRead={state.readAll} /> : <Failed error={error} />}
        </>
      )}
      <LazyBoundary fallback={null} takesKeys onCancel={() => void go({ cleanup: undefined }, true)}>
        {search.cleanup !== undefined && sourceHas('writes') ? (
          <CleanupDialog
            path={path}
            onEnd={state.catchUp}
            onClose={() => void go({ cleanup: undefined }, true)}
          />
        ) : null}
      </LazyBoundary>
    </div>
  );
}

interface ListedProps {
  readonly path: string;
  readonly listing: ListingView;
  readonly state: ListingState;
  readonly inUse: number;
  readonly onUse: (index: number) => void;
}

function Listed({ path, listing, state, inUse, onUse }: ListedProps) {
  const t = useChildrenTexts();
  const { search, go } = useTreeParams();
  const filter = filterOf(search);
  const query: ListingRowsQuery = { listing: listing.id, ...filter, ...orderOf(search) };
  const isFiltered = Object.keys(filter).length > 0;
  const first = useFirstPage(query, state);
  const all = first.data;
  const isSettled = !first.isPlaceholderData && !listing.isPartial;
  const selection = useSelection();
  const question = JSON.stringify([listing.id, filter]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: "all matches" belong to one listing and one filter.
  useEffect(() => () => selectionStore.get().all && setSelection(EMPTY_SELECTION), [question]);
  const filtered = useRef(JSON.stringify(filter));
  useEffect(() => {
    if (filtered.current === JSON.stringify(filter)) return;
    filtered.current = JSON.stringify(filter);
    setSelection(withoutFilterable(selectionStore.get(), path));
  });
  const newer = useHeldOrder(state, query, all, inUse, selection.all !== undefined);
  const { total, behind } = state.latest ?? listing;
  // Only a sort or a filter depends on the values out of view. Few children can all be followed one by one.
  const lacksValues = behind === 'values' && (isFiltered || (search.by ?? 'name') !== 'name');
  const followsAll = lacksValues && listing.total <= LISTING_PAGE;
  return (
    <>
      <ChildrenTable
        held={{ waiting: newer?.added ?? 0, release: state.release }}
        {...{ followsAll, filter, path, query, isSettled, inUse, onUse }}
        upcoming={state}
        first={all}
        error={first.error}
        empty={
          listing.total === 0 ? (
            t('none')
          ) : (
            <>
              {t('noMatch', { n: listing.total })}
              <Button onClick={() => void go(NO_FILTER, true)}>{t('clearFilters')}</Button>
            </>
          )
        }
      />
      <Toolbar state={state} isAged={behind === 'names' || (lacksValues && !followsAll)} />
      {all && (
        // The tab has the number of all children already.
        <p role="status" className={isFiltered ? css.foot : 'unseen'} data-testid="children-count">
          {isFiltered ? t('matches', { n: (newer ?? all).matches, total }) : t('total', { n: total })}
        </p>
      )}
      {all && (
        <Gaps
          all={all}
          leftOut={
            !hasPath(selection, path) && isAllChecked(selection, path, all)
              ? all.ephemeral - ticksIn(selection, path, true)
              : 0
          }
        />
      )}
    </>
  );
}

function orderOf({ by, desc }: TreeSearch): Pick<ListingRowsQuery, 'sort' | 'descending'> {
  return { ...(by && { sort: by === 'changed' ? 'modified' : by }), ...(desc && { descending: 'true' }) };
}

/** Fetches the first rows. Asks for another listing if the server has dropped this one to make room. */
function useFirstPage(query: ListingRowsQuery, state: ListingState): UseQueryResult<ListingRows> {
  const first = useQuery({ ...listingRowsQuery(query, 0), placeholderData: keepPreviousData });
  const isDropped = first.error !== null && faultOf(first.error).code === 'LISTING_GONE';
  const catchUp = useEffectEvent(state.catchUp);
  useEffect(() => (isDropped ? catchUp() : undefined), [isDropped]);
  return first;
}

/** The age of a listing that cannot follow the changes, and the button that reads it again. */
function Toolbar({
  state: { latest, error, readAll },
  isAged,
}: {
  readonly state: ListingState;
  readonly isAged: boolean;
}) {
  const t = useChildrenTexts();
  const tCommon = useTranslate();
  const age = useClockValue((nowMs) => isAged && formatAge(nowMs - (latest?.readAtMs ?? 0), tCommon));
  if (!sourceHas('changes') || (!isAged && error === null)) return null;
  return (
    <div className={`row ${css.foot}`}>
      {age ? (
        <span className="soft" data-testid="children-age">
          {t(`behind.${latest?.behind ?? 'names'}`, { age })}
        </span>
      ) : null}
      <Button variant="quiet" onClick={readAll}>
        <RefreshCw size={14} />
        {t('refresh')}
      </Button>
    </div>
  );
}

function Unlisted({
  listing,
  onRead,
}: {
  readonly listing: ListingView | undefined;
  readonly onRead: () => void;
}) {
  const t = useChildrenTexts();
  if (listing === undefined) return <Loading>{t('loading')}</Loading>;
  const { state, total, done } = listing;
  if (state === 'tooMany') return <Note>{t('tooMany', { n: total, most: LISTING_MAX })}</Note>;
  return state === 'unread' ? (
    <Note>
      {t('unread', { n: total })}
      <Button onClick={onRead}>{t('readAll', { n: total })}</Button>
    </Note>
  ) : (
    <Note>
      {t('reading', { done, total })}
      <progress value={done} max={total} aria-label={t('loading')} />
    </Note>
  );
}

/** Says which children the filter could not judge, and how many "Select all" has left out. */
function Gaps({
  all: { undated, unsearched },
  leftOut,
}: {
  readonly all: ListingRows;
  readonly leftOut: number;
}) {
  const t = useChildrenTexts();
  if (undated + unsearched + leftOut === 0) return null;
  return (
    <p className={css.foot}>
      {leftOut > 0 ? t('leftOut', { n: leftOut }) : null} {undated > 0 ? t('undated', { n: undated }) : null}{' '}
      {unsearched > 0 ? t('unsearched', { n: unsearched }) : null}
    </p>
  );
}

function Note({ children }: { readonly children: ReactNode }) {
  return <p className={`column soft ${css.note}`}>{children}</p>;
}

function Failed({ error }: { readonly error: Error }) {
  return (
    <div className={`column soft ${css.note}`}>
      <ErrorNote error={error} />
    </div>
  );
}
