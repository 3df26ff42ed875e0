import { keepPreviousData, mutationOptions, type QueryClient, queryOptions } from '@tanstack/react-query';
import {
  type AclBody,
  CHILD_LISTS_MAX,
  type ChildrenPage,
  type MatchesBody,
  type SetBody,
} from '@vivarium/contract';
import type { QueryParams } from '../http/address.ts';
import { get, post, postMutation } from '../http/call.ts';
import { faultOf } from '../http/fault.ts';
import { parentOf } from '../path.ts';

const NODES = ['node'] as const;
const NODE_ACCESS = ['node access'] as const;

/** Fetches a znode, at the past time `at` or, if that is null, from the live tree. */
export const fetchNode = (path: string, at: string | null, signal?: AbortSignal) =>
  get('/api/tree/node', { path, at }, signal);

/** Fetches a znode of another ensemble than the one that the page shows. */
export const fetchNodeOf = (ensemble: string, path: string) =>
  get('/api/tree/node', { path }, undefined, ensemble);

/** Whether a znode exists, readable or not, at the past time `at` or now. False if that cannot be found out. */
export const nodeExists = (path: string, at: string | null): Promise<boolean> =>
  get('/api/tree/access', { path, at }).then(
    () => true,
    () => false,
  );

/** The nearest ancestor of a missing znode that exists. */
export const nearestAncestorQuery = (path: string) =>
  queryOptions({ queryKey: ['nearest ancestor', path], queryFn: () => nearestAncestor(path), gcTime: 0 });

async function nearestAncestor(path: string): Promise<string> {
  let ancestor = parentOf(path);
  while (ancestor !== '/' && !(await nodeExists(ancestor, null))) ancestor = parentOf(ancestor);
  return ancestor;
}

export const fetchChildren = (query: QueryParams<'/api/tree/children'>) => get('/api/tree/children', query);

/** Fetches several lists of children in one request. Any of them may be missing; `fetchChildren` then says why. */
export const fetchChildLists = (paths: readonly string[], depth = 0): Promise<readonly ChildrenPage[]> =>
  post('/api/tree/lists', { paths: paths.slice(0, CHILD_LISTS_MAX), depth }).then(
    ({ pages }) => pages,
    () => [],
  );

/** Repeats a search for the given znodes. */
export const fetchMatches = (body: MatchesBody, signal?: AbortSignal) =>
  post('/api/tree/matches', body, signal);

const nodeKey = (path: string) => [...NODES, path] as const;

/** The load state of a znode of the live tree. `read` stores the znode itself. */
export const nodeReadQuery = (path: string, read: (signal: AbortSignal) => Promise<void>) =>
  queryOptions({
    queryKey: nodeKey(path),
    queryFn: ({ signal }) => read(signal).then(() => true),
    gcTime: 0,
  });

export function markNodeRead(queries: QueryClient, path: string): void {
  queries.setQueryData(nodeKey(path), true);
}

/** Calls `listener` when nothing uses the query of a znode anymore. */
export function onNodeClosed(queries: QueryClient, listener: (path: string) => void): void {
  queries.getQueryCache().subscribe(({ type, query: { queryKey } }) => {
    if (type === 'removed' && queryKey[0] === NODES[0]) listener(queryKey[1]);
  });
}

/** A znode of any ensemble, or null if it does not exist. It is read again for each comparison, `job`. */
export const comparedNodeQuery = (job: string, ensemble: string, path: string) =>
  queryOptions({
    queryKey: ['compared node', job, ensemble, path],
    queryFn: () =>
      fetchNodeOf(ensemble, path).catch((error: unknown) => {
        if (faultOf(error).code === 'NONODE') return null;
        throw error;
      }),
  });

/** The ACL and stat of a znode whose data may not be read. */
export const nodeAccessQuery = (path: string) =>
  queryOptions({
    queryKey: [...NODE_ACCESS, path],
    queryFn: ({ signal }) => get('/api/tree/access', { path }, signal),
    gcTime: 0,
  });

/** The page lists this many matching names, and counts the rest. */
const NAMES_MAX = 2_000;

export const nodesByNameQuery = (name: string, under: string) =>
  queryOptions({
    queryKey: ['nodes by name', name, under],
    queryFn: ({ signal }) =>
      post('/api/tree/find', { name: name.slice(0, 1_000), under, limit: NAMES_MAX }, signal),
    enabled: name !== '',
    placeholderData: keepPreviousData,
    staleTime: 0,
    gcTime: 0,
  });

export const largestNodesQuery = queryOptions({
  queryKey: ['largest nodes'],
  queryFn: ({ signal }) => get('/api/tree/largest', {}, signal),
  gcTime: 0,
});

export const invalidateNode = (queries: QueryClient, path: string) =>
  queries.invalidateQueries({ queryKey: nodeKey(path) });

/** Reads a znode again, also what is shown of it if its data may not be read. Rejects if that fails. */
export function refetchNode(queries: QueryClient, path: string): Promise<void> {
  void queries.invalidateQueries({ queryKey: nodeAccessQuery(path).queryKey });
  return queries.invalidateQueries({ queryKey: nodeKey(path) }, { throwOnError: true });
}

/** The ACL that new children of a znode get by default. */
export const inheritedAclQuery = (parent: string) =>
  queryOptions({
    queryKey: ['inherited acl', parent],
    queryFn: ({ signal }) => get('/api/tree/inherited-acl', { parent }, signal),
    gcTime: 0,
  });

/** Invalidates nothing: the WebSocket reports the new znode. */
export const createNodeMutation = postMutation('/api/tree/create');

/** Invalidates nothing: the WebSocket reports the deletion. */
export const deleteNodeMutation = postMutation('/api/tree/delete');

/** The page lets a user edit a masked value only after revealing it. */
export const sendData = (body: SetBody) =>
  post('/api/tree/set', { ...body, guard: { ...body.guard, overwriteMasked: true } });

/** Stays pending until the znode has been read again, so that the old ACL is never shown after the editor closes. */
export const setAclMutation = mutationOptions({
  mutationFn: (body: AclBody) => post('/api/tree/acl', body),
  onSuccess: (_result, { path }, _, { client }) => invalidateNode(client, path),
  onError: (error, { path }, _, { client }) => {
    if (faultOf(error).current) void invalidateNode(client, path);
  },
});

/** Reads a masked znode. It is no query, because each read is audited and the data must not be cached. */
export const revealNodeMutation = mutationOptions({
  mutationFn: ({ path, at }: { path: string; at: string | null }) =>
    get('/api/tree/node', { path, at, reveal: 'true' }),
});
