import { queryOptions, skipToken } from '@tanstack/react-query';
import { get } from '../http/call.ts';
import { ApiFault } from '../http/fault.ts';

const RETRY_MS = 1_000;

/** The record of an election. */
export const failoverQuery = (id: number | null) =>
  queryOptions({
    queryKey: ['failover', id],
    queryFn:
      id === null ? skipToken : ({ signal }) => get('/api/ensemble/failover', { id: String(id) }, signal),
    // Nothing invalidates the record of an election that has ended.
    retry: (_failures, error) => error instanceof ApiFault && error.isTransient,
    retryDelay: RETRY_MS,
  });
