import { mutationOptions, queryOptions } from '@tanstack/react-query';
import type { CloseSessionBody, SessionList } from '@vivarium/contract';
import { get, post } from '../wire/call.ts';

/** Interval at which the session list is polled while the page is visible, ms. */
const POLL_MS = 5_000;

/** The last list in which a data source reported sessions. Members without a leader list no sessions. */
let lastKnown: SessionList | null = null;

/**
 * Returns whether any data source lists sessions. A non-empty list does not prove that, because Vivarium's own sessions
 * are always listed.
 */
function hasSource({ sessions, sources }: SessionList): boolean {
  return (sources ?? []).length > 0 || sessions.some(({ member }) => member !== null);
}

export const sessionsQuery = queryOptions({
  queryKey: ['sessions'],
  queryFn: async ({ signal }) => {
    const list = await get('/api/sessions', {}, signal);
    if (hasSource(list)) lastKnown = list;
    return list;
  },
  refetchInterval: POLL_MS,
  staleTime: POLL_MS,
});

/** Returns the session list to display: `list`, or the last known list if no data source reports sessions now. */
export function listOrLastKnown(list: SessionList): { readonly list: SessionList; readonly isOld: boolean } {
  return hasSource(list) || lastKnown === null ? { list, isOld: false } : { list: lastKnown, isOld: true };
}

/** The client address of each session, by alias. It is not polled. */
export const sessionHostsQuery = queryOptions({
  queryKey: ['session hosts'],
  queryFn: async () => {
    const { sessions } = await get('/api/sessions');
    return new Map(sessions.flatMap(({ alias, address }) => (address === null ? [] : [[alias, address]])));
  },
});

/**
 * The predicted effects of closing a session. They are fetched once and refreshed only on request, because the server
 * needs the expensive `wchc` command for them.
 */
export const blastQuery = (alias: string | null) =>
  queryOptions({
    queryKey: ['blast', alias],
    queryFn: ({ signal }) => get('/api/sessions/blast', { alias: alias ?? '' }, signal),
    enabled: alias !== null,
    staleTime: 0,
    gcTime: 0,
  });

/** The sessions that own ephemeral nodes at or below a path, or the session with an id. */
export const foundSessionsQuery = (pathOrId: string) =>
  queryOptions({
    queryKey: ['found sessions', pathOrId],
    queryFn: () =>
      post('/api/sessions/find', pathOrId.startsWith('/') ? { path: pathOrId } : { id: pathOrId }),
    enabled: pathOrId !== '',
    staleTime: 5_000,
    gcTime: 0,
  });

/** The sessions that own or watch a znode. The last answer is shown while a new one loads. */
export const nodeSessionsQuery = (path: string) =>
  queryOptions({
    queryKey: ['node sessions', path],
    queryFn: ({ signal }) => get('/api/sessions/of', { path }, signal),
    staleTime: 0,
  });

/** Like `nodeSessionsQuery`, but never shows an earlier answer. */
export const freshNodeSessionsQuery = (path: string) =>
  queryOptions({
    queryKey: ['node sessions', path, 'fresh'],
    queryFn: ({ signal }) => get('/api/sessions/of', { path }, signal),
    staleTime: 0,
    gcTime: 0,
  });

/** Like `nodeSessionsQuery`, but fetched only once for each data version of the znode. */
export const versionSessionsQuery = (path: string, version: number) =>
  queryOptions({
    queryKey: ['node sessions', path, version],
    queryFn: () => get('/api/sessions/of', { path }),
    placeholderData: (before) => (before?.path === path ? before : undefined),
  });

export const closeSessionMutation = mutationOptions({
  mutationFn: (body: CloseSessionBody) => post('/api/sessions/close', body),
  onSuccess: (_result, _body, _, { client }) =>
    void client.invalidateQueries({ queryKey: sessionsQuery.queryKey }),
});
