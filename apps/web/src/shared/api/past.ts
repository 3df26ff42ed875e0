import { queryOptions, skipToken } from '@tanstack/react-query';
import type { RestorePlanBody } from '@vivarium/contract';
import { get, post, postMutation } from '../http/call.ts';
import { fetchNode } from './tree.ts';

// In this module, `at` is a point in the past and `later` the one that it is compared with; null means the present.

export const fetchPastChildren = (at: string, later: string | null, path: string, after?: string) =>
  get('/api/past/children', { path, at, with: later, after });

/** The transaction at a zxid or timestamp, or the reason why there is none. */
export const momentQuery = (at: string | null) =>
  queryOptions({
    queryKey: ['moment', at],
    queryFn: at === null ? skipToken : ({ signal }) => get('/api/past/moment', { at }, signal),
  });

export const pastNodeQuery = (at: string, path: string) =>
  queryOptions({ queryKey: ['past node', at, path], queryFn: ({ signal }) => fetchNode(path, at, signal) });

export const pastMembersQuery = (at: string) =>
  queryOptions({
    queryKey: ['past members', at],
    queryFn: ({ signal }) => get('/api/past/members', { at }, signal),
  });

/** The last change of a subtree before `at`, and the first after it. */
export const pastStepsQuery = (at: string | null, path: string) =>
  queryOptions({
    queryKey: ['past steps', at, path],
    queryFn: at === null ? skipToken : ({ signal }) => get('/api/past/steps', { path, at }, signal),
  });

export const pastChangesQuery = (at: string, later: string | null, path: string) =>
  queryOptions({
    queryKey: ['past changes', at, later, path],
    queryFn: ({ signal }) => get('/api/past/changes', { path, at, with: later }, signal),
    staleTime: 0,
  });

export const pastOutlineQuery = (at: string | null) =>
  queryOptions({
    queryKey: ['past outline', at],
    queryFn: at === null ? skipToken : ({ signal }) => get('/api/past/outline', { at }, signal),
  });

export const planRestore = (body: RestorePlanBody) => post('/api/past/restore-plan', body);

/** Applications at or around `path` whose other data may not fit their znodes of the moment `at`. */
export const restoreWarningsQuery = (at: string, path: string) =>
  queryOptions({
    queryKey: ['restore warnings', at, path],
    queryFn: ({ signal }) => get('/api/past/warnings', { path, at }, signal),
  });

export const restoreMutation = postMutation('/api/past/restore');
