import { useQuery } from '@tanstack/react-query';
import { LISTING_PAGE, type ListingView, type NodeView } from '@vivarium/contract';
import { useEffect, useState } from 'react';
import { listingProgressQuery, listingQuery } from '../../../shared/api/children.ts';

/** Delay before a short list follows a change of the children, ms. */
const FOLLOW_MS = 1_000;

export interface ListingState {
  readonly listing: ListingView | undefined;
  readonly error: Error | null;
  /** Whether children were created or deleted since the listing. */
  readonly isBehind: boolean;
  readonly isRefreshing: boolean;
  readonly refresh: () => void;
  /** Reads the children even if there are many and no tap. */
  readonly readMany: () => void;
}

/** Lists the children of a znode. A short list follows changes unless it `isHeld`; a long one waits for a refresh. */
export function useListing({ path, stat }: NodeView, isHeld: boolean): ListingState {
  const [round, setRound] = useState(0);
  const [evenMany, setEvenMany] = useState(false);
  const opened = useQuery(listingQuery(path, stat.numChildren, round, evenMany));
  const progress = useQuery(
    listingProgressQuery(path, opened.data?.state === 'reading' ? opened.data.id : null),
  );
  const listing = progress.data ?? opened.data;
  const isBehind = listing?.state === 'ready' && listing.cversion < stat.cversion;
  const follows = isBehind && !isHeld && !opened.isFetching && stat.numChildren <= LISTING_PAGE;
  useEffect(() => {
    if (!follows) return;
    const timer = setTimeout(() => setRound(round + 1), FOLLOW_MS);
    return () => clearTimeout(timer);
  }, [follows, round]);
  return {
    listing,
    error: opened.error ?? progress.error,
    isBehind,
    isRefreshing: opened.isPlaceholderData,
    refresh: () => setRound((now) => now + 1),
    readMany: () => setEvenMany(true),
  };
}
