import type { UndoBody, UndoResult, UndoView } from '@vivarium/contract';
import { get, post } from '../wire/call.ts';

/** API client for previewing and performing an undo. Calls reject with `ApiFault`. */
export const undoApi = {
  view: (id: string, signal?: AbortSignal) => get<UndoView>(`/api/undo?id=${encodeURIComponent(id)}`, signal),
  undo: (body: UndoBody) => post<UndoResult>('/api/undo', body),
};
