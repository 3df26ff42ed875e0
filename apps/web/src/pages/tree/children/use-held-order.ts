import { useQuery } from '@tanstack/react-query';
import type { ListingRows, ListingRowsQuery } from '@vivarium/contract';
import { useEffect, useRef } from 'react';
import { newerRowsQuery } from '../../../shared/api/children.ts';
import { faultOf } from '../../../shared/wire/fault.ts';
import type { ListingState } from './use-listing.ts';

/**
 * While the order of `query` is held, returns the counts of the latest listing. Ends the hold when it protects nothing:
 * the user has sorted or filtered, no row would move, or there is no row.
 */
export function useHeldOrder(
  { latest, release }: ListingState,
  query: ListingRowsQuery,
  shown: ListingRows | undefined,
  hasSelection: boolean,
): ListingRows | undefined {
  const isHeld = latest?.state === 'ready' && latest.id !== query.listing;
  const { data, error, isPlaceholderData } = useQuery({
    ...newerRowsQuery(query, latest?.id ?? ''),
    enabled: isHeld,
  });
  const question = JSON.stringify({ ...query, listing: null });
  const asked = useRef(question);
  useEffect(() => {
    const isUnmoved = data !== undefined && !isPlaceholderData && data.added === undefined;
    const isNeedless = isUnmoved || asked.current !== question || shown?.matches === 0;
    const isGone = error !== null && faultOf(error).code === 'LISTING_GONE';
    asked.current = question;
    // A selection belongs to its listing, by which a delete spares the children that have changed since.
    if (isHeld && (isGone || (isNeedless && !hasSelection))) release();
  });
  return isHeld ? data : undefined;
}
