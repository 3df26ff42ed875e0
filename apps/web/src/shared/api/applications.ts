import { queryOptions } from '@tanstack/react-query';
import { get } from '../http/call.ts';

/** Cache lifetime and polling interval of the application list, ms. */
export const FRESH_MS = 10_000;

/** The applications that were recognised by their znodes, at the past time `at` or, if that is null, now. */
export const applicationsQuery = (at: string | null) =>
  queryOptions({
    queryKey: ['applications', at],
    queryFn: ({ signal }) => get('/api/applications', { at }, signal),
    staleTime: at === null ? FRESH_MS : Number.POSITIVE_INFINITY,
  });
