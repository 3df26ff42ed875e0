import type { ActivityQuery, FoldQuery, WritesQuery } from '@vivarium/contract';
import { get, post } from '../../shared/wire/call.ts';

/** API client for the Activity page. Calls reject with `ApiFault`. */
export const activityApi = {
  page: (query: ActivityQuery, signal?: AbortSignal) => get('/api/activity', query, signal),
  fold: (query: FoldQuery, signal?: AbortSignal) => get('/api/activity/fold', query, signal),
  writes: (query: WritesQuery, signal?: AbortSignal) => get('/api/activity/writes', query, signal),
  alias: (id: string) => post('/api/activity/alias', { id }),
};
