import type { CloseSessionBody, FindSessionsBody } from '@vivarium/contract';
import { get, post } from '../../shared/wire/call.ts';

/** API client for ZooKeeper sessions. Calls reject with `ApiFault`. */
export const sessionsApi = {
  list: (signal?: AbortSignal) => get('/api/sessions', {}, signal),
  blast: (alias: string, signal?: AbortSignal) => get('/api/sessions/blast', { alias }, signal),
  of: (path: string, signal?: AbortSignal) => get('/api/sessions/of', { path }, signal),
  find: (body: FindSessionsBody) => post('/api/sessions/find', body),
  close: (body: CloseSessionBody) => post('/api/sessions/close', body),
  recipe: (path: string, signal?: AbortSignal) => get('/api/recipes', { path }, signal),
};
