import { keepPreviousData, queryOptions } from '@tanstack/react-query';
import type { RouteQuery } from '@vivarium/contract';
import { get } from '../http/call.ts';

/** The warnings about the size of a single write. They stay in view while the user types. */
export const sizeCheckQuery = (write: RouteQuery<'GET /api/tree/size-check'>) =>
  queryOptions({
    queryKey: ['size check', write],
    queryFn: ({ signal }) => get('/api/tree/size-check', write, signal),
    placeholderData: keepPreviousData,
    gcTime: 0,
  });
