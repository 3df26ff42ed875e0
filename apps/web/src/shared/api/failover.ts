import { type QueryClient, queryOptions, skipToken } from '@tanstack/react-query';
import { get } from '../wire/call.ts';

/** The record of an election. */
export const failoverQuery = (id: number | null) =>
  queryOptions({
    queryKey: ['failover', id],
    queryFn:
      id === null ? skipToken : ({ signal }) => get('/api/ensemble/failover', { id: String(id) }, signal),
  });

export const invalidateFailover = (queries: QueryClient, id: number) =>
  queries.invalidateQueries({ queryKey: failoverQuery(id).queryKey });
