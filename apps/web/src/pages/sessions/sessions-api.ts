import type {
  BlastRadius,
  CloseSessionBody,
  CloseSessionResult,
  FindSessionsBody,
  FoundSessions,
  RecipeView,
  SessionList,
  ZnodeSessions,
} from '@vivarium/contract';
import { get, post } from '../../shared/wire/call.ts';

/** API client for ZooKeeper sessions. Calls reject with `ApiFault`. */
export const sessionsApi = {
  list: (signal?: AbortSignal) => get<SessionList>('/api/sessions', signal),
  blast: (alias: string, signal?: AbortSignal) =>
    get<BlastRadius>(`/api/sessions/blast?alias=${encodeURIComponent(alias)}`, signal),
  of: (path: string, signal?: AbortSignal) =>
    get<ZnodeSessions>(`/api/sessions/of?path=${encodeURIComponent(path)}`, signal),
  find: (body: FindSessionsBody) => post<FoundSessions>('/api/sessions/find', body),
  close: (body: CloseSessionBody) => post<CloseSessionResult>('/api/sessions/close', body),
  recipe: (path: string, signal?: AbortSignal) =>
    get<RecipeView>(`/api/recipes?path=${encodeURIComponent(path)}`, signal),
};
