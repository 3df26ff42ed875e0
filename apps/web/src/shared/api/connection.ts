import { mutationOptions, queryOptions } from '@tanstack/react-query';
import { get, post } from '../http/call.ts';

const STORAGE_MS = 60_000;

export const connectionQuery = queryOptions({
  queryKey: ['connection'],
  queryFn: ({ signal }) => get('/api/connections', {}, signal),
});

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

/** Looks for members at these client ports of the host that they share. */
export const clientPortsMutation = mutationOptions({
  mutationFn: (ports: number[]) => post('/api/connections/ports', { ports }),
});
