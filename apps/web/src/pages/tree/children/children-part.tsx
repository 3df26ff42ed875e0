import { keepPreviousData, type UseQueryResult, useQuery } from '@tanstack/react-query';
import {
  type ChildFilter,
  type ChildSelection,
  LISTING_MAX,
  LISTING_PAGE,
  type ListingRows,
  type ListingRowsQuery,
  type ListingView,
  type NodeView,
} from '@vivarium/contract';
import { Eraser, RefreshCw } from 'lucide-react';
import { type ReactNode, useEffect, useEffectEvent, useState } from 'react';
import { listingRowsQuery } from '../../../shared/api/children.ts';
import { formatAge } from '../../../shared/i18n/format.ts';
import { useTranslate } from '../../../shared/i18n/language.ts';
import { sourceHas } from '../../../shared/source.ts';
import { useStore } from '../../../shared/store.ts';
import { useOfNow } from '../../../shared/stores/clock.ts';
import { Button } from '../../../shared/ui/button.tsx';
import { ErrorNote } from '../../../shared/ui/fault-note.tsx';
import { lazyPart } from '../../../shared/ui/lazy-part.tsx';
import { Part } from '../../../shared/ui/part.tsx';
import { Loading } from '../../../shared/ui/table/table.tsx';
import { NO_FILTER, type TreeSearch } from '../../../shared/url/tree-search.ts';
import { usePlace } from '../../../shared/url/use-place.ts';
import { faultOf } from '../../../shared/wire/fault.ts';
import css from './children.module.css';
import { ChildrenTable, type CopyWay } from './children-table.tsx';
import { useChildrenTexts } from './en.ts';
import { FilterBar, filterOf } from './filter-bar.tsx';
import { selecting } from './selecting.ts';
import { bodyOf, NOTHING, type Selection, sizeOf } from './selection.ts';
import { SelectionBar } from './selection-bar.tsx';
import { useHeldOrder } from './use-held-order.ts';
import { type ListingState, useListing } from './use-listing.ts';

const CleanupDialog = lazyPart(async () => (await import('./cleanup-dialog.tsx')).CleanupDialog);
const DeleteDialog = lazyPart(async () => (await import('../node/delete-dialog.tsx')).DeleteDialog);
const CopyDialog = lazyPart(async () => (await import('../node/copy-dialog.tsx')).CopyDialog);
const ExportDialog = lazyPart(async () => (await import('../transfer/export-dialog.tsx')).ExportDialog);

type Asked = { readonly what: 'delete' | 'export'; readonly selection: ChildSelection };

/** The children of a znode as a table that the server filters and sorts. */
export function ChildrenPart({ node }: { readonly node: NodeView }) {
  const { search, go } = usePlace();
  const { path } = node;
  const [asked, setAsked] = useState<Asked | null>(null);
  const [copied, setCopied] = useState<{ readonly way: CopyWay; readonly path: string } | null>(null);
  const [isPointed, setPointed] = useState(false);
  const isHeld = useStore(selecting, (now) => now !== null) || isPointed || asked !== null;
  const state = useListing(node, isHeld);
  const { error, catchUp } = state;
  const ended = (): void => {
    selecting.set(null);
    catchUp();
  };
  const close = () => (asked === null ? void go({ cleanup: undefined }, true) : setAsked(null));
  // The first children by name answer no other sort, and no filter.
  const isAsked = Object.keys(filterOf(search)).length > 0 || (search.by ?? search.desc) !== undefined;
  const listing = state.listing?.isPartial && isAsked ? undefined : state.listing;
  return (
    <div className={css.part} data-testid="children">
      {error === null && listing?.state === 'ready' ? (
        <Listed
          path={path}
          listing={listing}
          state={state}
          onAsk={setAsked}
          onCopy={(way, child) => setCopied({ way, path: child })}
          onPoint={setPointed}
        />
      ) : (
        <>
          <Tools state={state} isAged={false} />
          {error === null ? <Unlisted listing={listing} onRead={state.readAll} /> : <Failed error={error} />}
        </>
      )}
      <Part fallback={null}>
        {copied && (
          <CopyDialog
            {...copied}
            onClose={() => setCopied(null)}
            onDone={() => {
              setCopied(null);
              catchUp();
            }}
          />
        )}
        {asked?.what === 'export' ? (
          <ExportDialog path={path} selection={asked.selection} onClose={close} />
        ) : asked !== null ? (
          <DeleteDialog
            path={path}
            selection={asked.selection}
            onClose={close}
            onGone={() => {
              ended();
              close();
            }}
          />
        ) : search.cleanup !== undefined && sourceHas('writes') ? (
          <CleanupDialog path={path} onEnd={ended} onClose={close} />
        ) : null}
      </Part>
    </div>
  );
}

interface ListedProps {
  readonly path: string;
  readonly listing: ListingView;
  readonly state: ListingState;
  readonly onAsk: (asked: Asked) => void;
  readonly onCopy: (way: CopyWay, path: string) => void;
  readonly onPoint: (isPointed: boolean) => void;
}

function Listed({ path, listing, state, onAsk, onCopy, onPoint }: ListedProps) {
  const t = useChildrenTexts();
  const { search, go } = usePlace();
  const filter = filterOf(search);
  const query: ListingRowsQuery = { listing: listing.id, ...filter, ...orderOf(search) };
  const first = useFirstPage(query, state);
  const all = first.data;
  const isSettled = !first.isPlaceholderData && !listing.isPartial;
  const [selection, select] = useSelection(path, listing, filter);
  const size = all === undefined ? { n: 0, bytes: 0 } : sizeOf(selection, all);
  const hasSelection = size.n > 0;
  const newer = useHeldOrder(state, query, all, hasSelection);
  const { total, behind } = state.latest ?? listing;
  // Only a sort or a filter depends on the values out of view. Few children can all be followed one by one.
  const lacksValues =
    behind === 'values' && (Object.keys(filter).length > 0 || (search.by ?? 'name') !== 'name');
  const followsAll = lacksValues && listing.total <= LISTING_PAGE;
  const ask = (what: Asked['what'], chosen = selection): void => {
    if (all === undefined || sizeOf(chosen, all).n === 0 || (what === 'delete' && !sourceHas('writes')))
      return;
    onAsk({ what, selection: bodyOf(chosen, listing.id, filter) });
  };
  useEffect(() => {
    const held = selecting.get();
    if (held?.asksToDelete !== true || !hasSelection) return;
    selecting.set({ ...held, asksToDelete: false });
    ask('delete');
  });
  return (
    <>
      <FilterBar>
        {all === undefined ? null : (
          <span role="status" data-testid="children-count">
            {Object.keys(filter).length === 0
              ? t('total', { n: total })
              : t('matches', { n: (newer ?? all).matches, total })}
          </span>
        )}
      </FilterBar>
      {hasSelection && all !== undefined ? (
        <SelectionBar
          path={path}
          {...size}
          leftOut={selection.isAll ? all.ephemeral - selection.picked.size : 0}
          onClear={() => select(NOTHING)}
          onAsk={ask}
        />
      ) : (
        <Tools state={state} isAged={behind === 'names' || (lacksValues && !followsAll)} />
      )}
      <ChildrenTable
        held={{ waiting: newer?.added ?? 0, release: state.release }}
        followsAll={followsAll}
        onCopy={onCopy}
        path={path}
        query={query}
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
        isSettled={isSettled}
        selection={selection}
        onSelect={select}
        onAsk={ask}
        onPoint={onPoint}
      />
      {all === undefined ? null : <Gaps all={all} />}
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

/** A selection belongs to one listing and one filter, and is empty for any other. */
function useSelection(
  parent: string,
  { id, isPartial }: ListingView,
  filter: ChildFilter,
): [Selection, (next: Selection) => void] {
  const of = JSON.stringify([id, filter]);
  const held = useStore(selecting, (now) => (now?.parent === parent ? now : null));
  const isFiltered = Object.keys(filter).length > 0;
  useEffect(() => {
    if (held === null || held.of === of || isPartial) return;
    if (held.of !== null) selecting.set(null);
    else if (!isFiltered) selecting.set({ ...held, of });
  }, [held, of, isFiltered, isPartial]);
  const select = (selection: Selection): void =>
    selecting.set(selection.isAll || selection.picked.size > 0 ? { parent, selection, of } : null);
  return [held !== null && !isPartial && (held.of ?? of) === of ? held.selection : NOTHING, select];
}

/** The actions that need no selection, and the age of a listing that cannot follow the changes. */
function Tools({
  state: { latest, error, readAll },
  isAged,
}: {
  readonly state: ListingState;
  readonly isAged: boolean;
}) {
  const t = useChildrenTexts();
  const tt = useTranslate();
  const { go } = usePlace();
  const age = useOfNow((nowMs) => isAged && formatAge(nowMs - (latest?.readAtMs ?? 0), tt));
  if (!sourceHas('changes')) return null;
  return (
    <div className={css.tools}>
      {age ? (
        <span className={css.soft} data-testid="children-age">
          {t(`behind.${latest?.behind ?? 'names'}`, { age })}
        </span>
      ) : null}
      <span className={css.acts}>
        {isAged || error !== null ? (
          <Button look="quiet" onClick={readAll}>
            <RefreshCw size={14} />
            {t('refresh')}
          </Button>
        ) : null}
        <Button onClick={() => void go({ tab: 'children', cleanup: '1' }, true)}>
          <Eraser size={14} />
          {t('cleanup')}
        </Button>
      </span>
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

/** Says which children the filter could not judge. */
function Gaps({ all: { undated, unsearched } }: { readonly all: ListingRows }) {
  const t = useChildrenTexts();
  if (undated + unsearched === 0) return null;
  return (
    <p className={css.gaps}>
      {undated > 0 ? t('undated', { n: undated }) : null}{' '}
      {unsearched > 0 ? t('unsearched', { n: unsearched }) : null}
    </p>
  );
}

function Note({ children }: { readonly children: ReactNode }) {
  return <p className={css.note}>{children}</p>;
}

function Failed({ error }: { readonly error: Error }) {
  return (
    <div className={css.note}>
      <ErrorNote error={error} />
    </div>
  );
}
