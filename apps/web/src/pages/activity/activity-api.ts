import type {
  ActivityPage,
  ActivityQuery,
  ActivityWrites,
  AliasResult,
  FoldGroups,
  FoldQuery,
  WritesQuery,
} from '@vivarium/contract';
import { get, post, queryText } from '../../shared/wire/call.ts';

/** API client for the Activity page. Calls reject with `ApiFault`. */
export const activityApi = {
  page: (query: ActivityQuery, signal?: AbortSignal) =>
    get<ActivityPage>(`/api/activity${queryText(query)}`, signal),
  fold: (query: FoldQuery, signal?: AbortSignal) =>
    get<FoldGroups>(`/api/activity/fold${queryText(query)}`, signal),
  writes: (query: WritesQuery, signal?: AbortSignal) =>
    get<ActivityWrites>(`/api/activity/writes${queryText(query)}`, signal),
  alias: (id: string) => post<AliasResult>('/api/activity/alias', { id }),
};
