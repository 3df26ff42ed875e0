import { mutationOptions, queryOptions } from '@tanstack/react-query';
import { get, post } from '../http/call.ts';

const POLL_MS = 10_000;

export const alertsQuery = queryOptions({
  queryKey: ['alerts'],
  queryFn: ({ signal }) => get('/api/alerts', {}, signal),
  refetchInterval: POLL_MS,
  staleTime: POLL_MS,
});

/** Sends a test notification to the destination with this index. */
export const testAlertMutation = mutationOptions({
  mutationFn: (to: number) => post('/api/alerts/test', { to }),
  onSettled: (_result, _error, _to, _, { client }) =>
    void client.invalidateQueries({ queryKey: alertsQuery.queryKey }),
});
