import type { UndoBody } from '@vivarium/contract';
import { get, post } from '../wire/call.ts';

/** API client for previewing and performing an undo. Calls reject with `ApiFault`. */
export const undoApi = {
  view: (id: string, signal?: AbortSignal) => get('/api/undo', { id }, signal),
  undo: (body: UndoBody) => post('/api/undo', body),
};
