import { QueryClient, QueryObserver } from '@tanstack/react-query';
import { expect, it, onTestFinished } from 'vitest';
import {
  connectionQuery,
  invalidateConnection,
  updateConnection,
} from '../../../src/shared/api/connection.ts';

it.each([
  ['a change', (queries: QueryClient) => updateConnection(queries, { label: 'new' })],
  ['a new stream', (queries: QueryClient) => void invalidateConnection(queries)],
])('does not keep a first response that is older than %s', async (_, arrive) => {
  const queries = new QueryClient();
  const responses = [Promise.resolve({ label: 'old' }), Promise.resolve({ label: 'new' })];
  const queryKey: readonly string[] = connectionQuery.queryKey;
  const observer = new QueryObserver(queries, { queryKey, queryFn: () => responses.shift() });
  onTestFinished(observer.subscribe(() => undefined));
  arrive(queries);
  await expect.poll(() => observer.getCurrentResult().data).toEqual({ label: 'new' });
});
