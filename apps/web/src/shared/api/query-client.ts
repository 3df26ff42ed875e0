import {
  type DataTag,
  hashKey,
  notifyManager,
  type Query,
  QueryClient,
  type QueryKey,
} from '@tanstack/react-query';

/** Creates the cache of the page's queries. */
export function createQueryClient(): QueryClient {
  // By default a timer passes results on, which can cost an answer its first frame.
  notifyManager.setScheduler(queueMicrotask);
  return new QueryClient({
    defaultOptions: {
      queries: {
        // Queries never go stale by themselves; changes that arrive over the socket invalidate them.
        staleTime: Infinity,
        retry: false,
        // A browser without a network calls itself offline, although it can reach a server on the same machine.
        networkMode: 'always',
      },
    },
  });
}

export interface KeyedQuery {
  readonly queryKey: QueryKey;
}

export interface QueryOf<Result> {
  readonly queryKey: DataTag<QueryKey, Result, Error>;
}

export const hashOf = ({ queryKey }: KeyedQuery): string => hashKey(queryKey);

/** Returns the cache's entry of a query. Its `fetch()` joins a request that is under way. */
export function cachedQuery<T>(queries: QueryClient, { queryKey }: KeyedQuery): Query<T> | undefined {
  return queries.getQueryCache().find<T>({ queryKey });
}

/** Reads a query again. A running request ends first: it may be outdated, but cancelling could starve a slow link. */
export async function rereadQuery(queries: QueryClient, { queryKey }: KeyedQuery): Promise<void> {
  await queries.refetchQueries({ queryKey, fetchStatus: 'fetching' }, { cancelRefetch: false });
  await queries.invalidateQueries({ queryKey }, { cancelRefetch: false });
}
