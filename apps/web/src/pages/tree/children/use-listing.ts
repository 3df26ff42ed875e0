import { useQueryClient } from '@tanstack/react-query';
import { LISTING_UNASKED_MAX, type ListingView, type NodeView } from '@vivarium/contract';
import { useEffect, useRef, useState } from 'react';
import {
  fetchFirstChildren,
  fetchListingProgress,
  fetchListingUpdate,
  listingQuery,
  prefetchShownRows,
} from '../../../shared/api/children.ts';
import { ApiFault } from '../../../shared/http/fault.ts';
import { nextPaint } from '../../../shared/next-paint.ts';
import { changeEmitter } from '../../../shared/stores/changes.ts';
import { useZnodeView } from '../../../shared/stores/znode-view.ts';
import type { NextListing } from './use-next-listing.ts';

/** Shortest time between two updates of the order and the counts, ms. The cells in view do not wait for them. */
const PAUSE_MS = 1_000;

export interface ListingState extends NextListing {
  /** The listing whose order is shown. */
  readonly listing: ListingView | undefined;
  /** Newer than `listing` while that is held. */
  readonly latest: ListingView | undefined;
  readonly error: Error | null;
  /** Shows the latest listing although the order is held. */
  readonly release: () => void;
  /** Shows the result of the user's own write although the order is held. */
  readonly catchUp: () => void;
  /** Reads all children, even if there are many and no tap. */
  readonly readAll: () => void;
}

/** Lists the children of a znode, and follows their changes. While `isHeld`, the shown listing stays. */
export function useListing({ path, stat }: NodeView, isHeld: boolean): ListingState {
  const queries = useQueryClient();
  const [latest, setLatest] = useState<ListingView>();
  const [listing, setListing] = useState<ListingView>();
  /** The listing that should be shown although the order is held. */
  const [due, setDue] = useState<ListingView>();
  const [error, setError] = useState<Error | null>(null);
  /** What the user has asked of the next read. */
  const requested = useRef<'all' | 'changes' | null>(null);
  /** Whether the user has agreed to read many children without the tap. */
  const evenMany = useRef(false);
  const isReady = listing?.state === 'ready' && !listing.isPartial;
  const wanted = isHeld && isReady ? due : latest;
  const show = (view: ListingView): void => {
    setListing(view);
    setDue((current) => (current === due ? undefined : current));
  };
  const upcoming = wanted === listing ? undefined : wanted;
  // Between two complete listings, the table calls `show` once it has found its rows.
  if (upcoming !== undefined && !(isReady && upcoming.state === 'ready' && error === null)) show(upcoming);
  const read = async (signal: AbortSignal): Promise<void> => {
    const startsPartial = latest === undefined && stat.numChildren > LISTING_UNASKED_MAX;
    if (startsPartial) setLatest(await fetchFirstChildren(queries, path, signal));
    // The first rows and changed cells are drawn before the rest is asked for.
    if (startsPartial || isReady) await nextPaint();
    if (signal.aborted) return;
    let next =
      isReady && requested.current !== 'all'
        ? await fetchListingUpdate(path, listing.id, evenMany.current, signal)
        : await queries.fetchQuery({
            ...listingQuery(path, stat.numChildren, requested.current === 'all'),
            ...(latest && { staleTime: 0 }),
          });
    while (next.state === 'reading' && !signal.aborted) {
      if (!isReady || requested.current === 'all') for (const set of [setLatest, setListing]) set(next);
      next = await fetchListingProgress(path, next.id, signal);
    }
    if (isReady && next.state === 'ready') await prefetchShownRows(queries, listing.id, next.id);
    if (signal.aborted) return;
    setLatest(next);
    setError(null);
    if (requested.current !== null) setDue(next);
    requested.current = null;
  };
  const fail = (cause: Error): void => {
    // Keep the rows during an outage, with their age.
    if (isReady && cause instanceof ApiFault && cause.isTransient)
      setLatest((current) => current && { ...current, behind: 'names' });
    else setError(cause);
  };
  const view = useZnodeView(
    {},
    {
      pauseMs: PAUSE_MS,
      read: (_, signal) =>
        read(signal).catch((cause: Error) => {
          if (!signal.aborted) fail(cause);
          throw cause;
        }),
    },
  );
  // biome-ignore lint/correctness/useExhaustiveDependencies: another ACL may allow or deny the listing.
  useEffect(() => {
    void view.reload();
    return changeEmitter.on('listing', (change) => change.path === path && void view.reload());
  }, [view, path, stat.aversion]);
  const ask = (what: 'all' | 'changes'): void => {
    requested.current = what;
    evenMany.current ||= what === 'all';
    view.restart();
  };
  return {
    listing,
    latest,
    error,
    next: upcoming,
    show,
    release: () => setDue(latest),
    catchUp: () => ask('changes'),
    readAll: () => ask('all'),
  };
}
