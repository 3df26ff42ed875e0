import { useQuery } from '@tanstack/react-query';
import { LISTING_PAGE, type ListingRows, type ListingRowsQuery } from '@vivarium/contract';
import { useEffect, useRef } from 'react';
import { newerRowsQuery } from '../../../shared/api/children.ts';
import { faultOf } from '../../../shared/http/fault.ts';
import type { ListingState } from './use-listing.ts';

/**
 * While the order of `query` is held, returns the counts of the latest listing. Ends the hold when it protects nothing:
 * the user has sorted or filtered, the row at `inUse` would not move, or all rows fit one page.
 */
export function useHeldOrder(
  { latest, release }: ListingState,
  query: ListingRowsQuery,
  shown: ListingRows | undefined,
  inUse: number,
  hasSelection: boolean,
): ListingRows | undefined {
  const isHeld = latest?.state === 'ready' && latest.id !== query.listing;
  const { data, error, isPlaceholderData } = useQuery({
    ...newerRowsQuery(query, latest?.id ?? ''),
    enabled: isHeld,
  });
  const question = JSON.stringify({ ...query, listing: null });
  const requested = useRef(question);
  useEffect(() => {
    const isUnmoved = data !== undefined && !isPlaceholderData && (data.unmoved ?? Infinity) > inUse;
    // The table itself keeps the rows of one page in their places.
    const isOnePage = data !== undefined && Math.max(data.matches, shown?.matches ?? 0) <= LISTING_PAGE;
    const isNeedless = isUnmoved || requested.current !== question || isOnePage;
    const isGone = error !== null && faultOf(error).code === 'LISTING_GONE';
    requested.current = question;
    // A selection of all rows belongs to its listing, by which a delete spares the children that have changed since.
    if (isHeld && (isGone || (isNeedless && !hasSelection))) release();
  });
  return isHeld ? data : undefined;
}
