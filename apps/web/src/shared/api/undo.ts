import { mutationOptions, queryOptions } from '@tanstack/react-query';
import type { NodeView, RouteQuery, UndoBody } from '@vivarium/contract';
import { get, post } from '../http/call.ts';
import { createStore } from '../store.ts';
import { invalidateAudit } from './audit.ts';

/** The writes that an undo would make. */
export const undoQuery = (id: string) =>
  queryOptions({
    queryKey: ['undo', id],
    queryFn: ({ signal }) => get('/api/undo', { id }, signal),
    gcTime: 0,
  });

/** Why the undo of a single write would fail. */
export const undoForecastQuery = (write: RouteQuery<'GET /api/undo/forecast'>) =>
  queryOptions({
    queryKey: ['undo forecast', write],
    queryFn: ({ signal }) => get('/api/undo/forecast', write, signal),
    gcTime: 0,
  });

/** The changes of a znode that were made through Vivarium. They are fetched again when its data or ACL changes. */
export const ownHistoryQuery = ({ path, stat }: NodeView) =>
  queryOptions({
    queryKey: ['own history', path, stat.mzxid, stat.aversion],
    queryFn: ({ signal }) => get('/api/undo/history', { path }, signal),
    placeholderData: (before) => before,
    staleTime: 0,
  });

/** What the write or job `id` did to a znode. */
export const changedValuesQuery = (id: string, path: string) =>
  queryOptions({
    queryKey: ['changed values', id, path],
    queryFn: ({ signal }) => get('/api/undo/values', { id, path }, signal),
    gcTime: 0,
  });

/** Reads masked values. It is no query, because each read is audited and the data must not be cached. */
export const revealValuesMutation = mutationOptions({
  mutationFn: ({ id, path }: { id: string; path: string }) =>
    get('/api/undo/values', { id, path, reveal: 'true' }),
});

/** Ids of the single writes that this page has undone. Such an undo has no job that would show it. */
export const undoneWrites = createStore<readonly string[]>([]);

/** Sends an undo, also from a toast, which outlives the component that made the write. */
export async function sendUndo(body: UndoBody) {
  const result = await post('/api/undo', body);
  if (result.job === null) undoneWrites.set([...undoneWrites.get(), body.id]);
  return result;
}

export const readUndo = (id: string) => get('/api/undo', { id });

export const undoMutation = mutationOptions({
  mutationFn: sendUndo,
  onSuccess: (_result, _body, _, { client }) => void invalidateAudit(client),
});
