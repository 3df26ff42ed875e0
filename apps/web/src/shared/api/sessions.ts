import { mutationOptions, type QueryClient, queryOptions } from '@tanstack/react-query';
import { type CloseSessionBody, MANY_SESSIONS, type SessionPageBody } from '@vivarium/contract';
import { get, post } from '../http/call.ts';

/** Interval at which the session list is polled while the page is visible, ms. */
const POLL_MS = 5_000;

/** Asking the members for a large list takes long, so a reading up to this old is shown first, ms. */
const LAST_READING_MS = 300_000;
const AHEAD_POLL_MS = 30_000;

/** When this page last got a list in which a data source reported sessions, by `performance.now()`. */
let knownAtMs: number | null = null;

/** Returns how old a reading may be for a part of the list that is not on the screen yet. */
function firstAges(): Pick<SessionPageBody, 'maxAgeMs' | 'largeMaxAgeMs'> {
  const isOpen = knownAtMs !== null && performance.now() - knownAtMs < 2 * POLL_MS;
  return { maxAgeMs: isOpen ? POLL_MS : 0, largeMaxAgeMs: LAST_READING_MS };
}

/** Has the server renew its reading before it is too old to be shown first. */
export const sessionsAheadQuery = queryOptions({
  queryKey: ['sessions ahead'],
  queryFn: () => post('/api/sessions/page', { limit: 0, largeMaxAgeMs: LAST_READING_MS - 2 * AHEAD_POLL_MS }),
  // The server keeps only a large reading, and members log each command that they refuse.
  refetchInterval: ({ state }) =>
    (state.data?.counts.all ?? 0) > MANY_SESSIONS ? AHEAD_POLL_MS : LAST_READING_MS,
});

/**
 * A part of the session list, with the search text `q` that it answers. It is renewed when the members' answers are 5 s
 * old, or later if they were costly. `roleCount` makes it load again when applications are recognised, which changes
 * the groups.
 */
export const sessionPageQuery = (body: SessionPageBody, roleCount: number) =>
  queryOptions({
    queryKey: ['sessions', body, roleCount],
    queryFn: async ({ signal, client, queryKey }) => {
      const ages = client.getQueryData(queryKey) === undefined ? firstAges() : {};
      const page = await post(
        '/api/sessions/page',
        { ...body, ...ages, orLastKnown: knownAtMs !== null },
        signal,
      );
      if (page.hasSource) knownAtMs = performance.now();
      return { ...page, q: body.q };
    },
    refetchInterval: ({ state }) => {
      const { ageMs = 0, keptMs = 0 } = state.data ?? {};
      return state.error === null ? Math.max(200, Math.max(POLL_MS, keptMs) - ageMs) : POLL_MS;
    },
    staleTime: POLL_MS,
    gcTime: 0,
  });

/** The client address of each session, by alias. It is not polled. */
export const sessionHostsQuery = queryOptions({
  queryKey: ['session hosts'],
  queryFn: async () => {
    const { sessions } = await get('/api/sessions');
    return new Map(sessions.flatMap(({ alias, address }) => (address === null ? [] : [[alias, address]])));
  },
});

export function refreshSessionHosts(queries: QueryClient): void {
  void queries.invalidateQueries({ queryKey: sessionHostsQuery.queryKey }, { cancelRefetch: false });
}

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
  onSuccess: (_result, _body, _, { client }) => void client.invalidateQueries({ queryKey: ['sessions'] }),
});

export const fetchSessionIds = (aliases: readonly string[]) =>
  get('/api/sessions/ids', { aliases: aliases.join(',') });
