import { infiniteQueryOptions, mutationOptions, queryOptions } from '@tanstack/react-query';
import type {
  ActivityQuery,
  ActivityWrite,
  FoldQuery,
  LatestQuery,
  OutageClientsQuery,
  WritesQuery,
} from '@vivarium/contract';
import { get, post } from '../http/call.ts';

/** How many rows before a write are searched for other writes of its session. */
const BEFORE_ROWS = 65_536;

/** The feed of the Activity page, with the duration of its request. Each fetch calls `range` for the current times. */
export function feedQuery(
  filters: Partial<ActivityQuery>,
  rangeName: string,
  range: () => { readonly fromMs: number; readonly toMs: number },
) {
  return queryOptions({
    queryKey: ['activity', rangeName, filters],
    queryFn: async ({ signal }) => {
      const startMs = performance.now();
      const { fromMs, toMs } = range();
      const query = {
        ...filters,
        from: String(fromMs),
        to: String(toMs),
        grouped: 'true',
        newest: 'true',
      } as const;
      return { page: await get('/api/activity', query, signal), tookMs: performance.now() - startMs };
    },
    placeholderData: (before, query) => (query?.queryKey[1] === rangeName ? before : undefined),
    staleTime: 0,
    gcTime: 60_000,
  });
}

/** The newest entries of the record of events. */
export const latestQuery = (query: LatestQuery) =>
  queryOptions({
    queryKey: ['activity latest', query],
    queryFn: ({ signal }) => get('/api/activity/latest', query, signal),
    staleTime: 0,
    gcTime: 60_000,
  });

/** The latest outages of members, and the elections between two runs of Vivarium. */
export const outagesQuery = queryOptions({
  queryKey: ['activity outages'],
  queryFn: ({ signal }) => get('/api/activity/outages', undefined, signal),
  staleTime: 0,
});

/** Queries the clients' events around an election's outage. The rows stay while its times are corrected. */
export const outageClientsQuery = (failover: number | string, outage: OutageClientsQuery) =>
  queryOptions({
    queryKey: ['activity clients', failover, outage],
    queryFn: ({ signal }) => get('/api/activity/clients', outage, signal),
    placeholderData: (before, query) => (query?.queryKey[1] === failover ? before : undefined),
    staleTime: 0,
    gcTime: 60_000,
  });

/** The routine writes of a collapsed row, grouped by path and operation. */
export const foldQuery = (rows: FoldQuery) =>
  queryOptions({
    queryKey: ['activity fold', rows],
    queryFn: ({ signal }) => get('/api/activity/fold', rows, signal),
    placeholderData: (before) => before,
  });

export const writesQuery = (query: WritesQuery) =>
  infiniteQueryOptions({
    queryKey: ['activity writes', query],
    queryFn: ({ pageParam, signal }) => get('/api/activity/writes', { ...query, from: pageParam }, signal),
    initialPageParam: query.from,
    getNextPageParam: ({ writes, more }) => {
      const last = writes.at(-1);
      return more && last !== undefined ? String(Number(last.position) + 1) : null;
    },
  });

/** Selects the latest writes that the session of `write` made in the `rows` rows before it. */
function sessionBefore({ position, client }: ActivityWrite, rows: number): WritesQuery {
  const from = String(Math.max(0, Number(position) - rows));
  const to = String(Math.max(0, Number(position) - 1));
  return { from, to, session: client.alias, newest: 'true' };
}

/** The writes that the same session made before `write`. */
export const writesBeforeQuery = (write: ActivityWrite) =>
  queryOptions({
    queryKey: ['activity before', write.position],
    queryFn: ({ signal }) => get('/api/activity/writes', sessionBefore(write, BEFORE_ROWS), signal),
  });

/** The deletes of the descendants that were deleted together with the znode of `write`. */
export const deletedBelowQuery = (write: ActivityWrite) =>
  queryOptions({
    queryKey: ['activity below', write.position],
    queryFn: ({ signal }) => {
      // `removed` is the number of descendants that were deleted just before this write. Other writes may be
      // interleaved with those deletes, so search further back.
      const rows = sessionBefore(write, write.removed + BEFORE_ROWS);
      return get(
        '/api/activity/writes',
        { ...rows, joined: 'true', op: 'delete', path: write.path ?? '/' },
        signal,
      );
    },
    enabled: write.path !== null,
  });

/** Returns the alias of a session id. The id is a credential, so it is sent in the body and not cached. */
export const sessionAliasMutation = mutationOptions({
  mutationFn: (id: string) => post('/api/activity/alias', { id }),
});
