import { mutationOptions, queryOptions } from '@tanstack/react-query';
import type { UndoBody } from '@vivarium/contract';
import { get, post } from '../wire/call.ts';
import { invalidateAudit } from './audit.ts';

/** The writes that an undo would make. */
export const undoQuery = (id: string) =>
  queryOptions({
    queryKey: ['undo', id],
    queryFn: ({ signal }) => get('/api/undo', { id }, signal),
    gcTime: 0,
  });

/** Sends an undo from a toast, which outlives the component that made the write. */
export const sendUndo = (body: UndoBody) => post('/api/undo', body);
export const readUndo = (id: string) => get('/api/undo', { id });

export const undoMutation = mutationOptions({
  mutationFn: sendUndo,
  onSuccess: (_result, _body, _, { client }) => void invalidateAudit(client),
});
