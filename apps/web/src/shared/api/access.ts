import { keepPreviousData, queryOptions } from '@tanstack/react-query';
import { get } from '../http/call.ts';
import type { AccessSearch } from '../url/access-search.ts';

/** Whether a user of the dashboard may perform an action, and why. */
export const accessQuery = (search: AccessSearch) =>
  queryOptions({
    queryKey: ['access', search],
    queryFn: ({ signal }) => get('/api/server/access', search, signal),
    placeholderData: keepPreviousData,
  });
