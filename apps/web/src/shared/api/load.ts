import { keepPreviousData, queryOptions } from '@tanstack/react-query';
import type { LoadQuery } from '@vivarium/contract';
import { get } from '../http/call.ts';

const POLL_MS = 5_000;

/** The load by client and path. The server asks the members at most once in 8 s, however many pages poll. */
export const loadQuery = (span: NonNullable<LoadQuery['span']>) =>
  queryOptions({
    queryKey: ['load', span],
    queryFn: ({ signal }) => get('/api/load', { span }, signal),
    placeholderData: keepPreviousData,
    refetchInterval: POLL_MS,
    staleTime: 0,
    gcTime: 0,
  });
