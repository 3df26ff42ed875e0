import { mutationOptions, type QueryClient, queryOptions } from '@tanstack/react-query';
import type { ConnectionView } from '@vivarium/contract';
import { get, post } from '../wire/call.ts';

const STORAGE_MS = 60_000;

export const connectionQuery = queryOptions({
  queryKey: ['connection'],
  queryFn: ({ signal }) => get('/api/connections', {}, signal),
});

/** Replaces fields of the cached connection, if there is one. */
export function updateConnection(queries: QueryClient, fields: Partial<ConnectionView>): void {
  queries.setQueryData(connectionQuery.queryKey, (known) => known && { ...known, ...fields });
}

export const invalidateConnection = (queries: QueryClient) =>
  queries.invalidateQueries({ queryKey: connectionQuery.queryKey });

/** Disk usage of the data folder. */
export const storageQuery = queryOptions({
  queryKey: ['storage'],
  queryFn: ({ signal }) => get('/api/connections/storage', {}, signal),
  refetchInterval: STORAGE_MS,
  staleTime: STORAGE_MS,
});

/** Tests whether ZooKeeper answers at these comma-separated addresses. */
export const reachMutation = mutationOptions({
  mutationFn: (hosts: string) => post('/api/connections/reach', { hosts }),
});
