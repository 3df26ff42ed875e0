import { queryOptions } from '@tanstack/react-query';
import { get } from '../http/call.ts';

/**
 * The watch totals and, if `by` is set, the watches grouped by path or session. They are fetched once, and again only
 * on request, because listing them is expensive for the members.
 */
export const watchesQuery = (by: 'path' | 'session' | null, path: string | null) =>
  queryOptions({
    queryKey: ['watches', by, path],
    queryFn: ({ signal }) => get('/api/watches', { rows: by, path }, signal),
    staleTime: 0,
    gcTime: 0,
    refetchOnWindowFocus: false,
  });
