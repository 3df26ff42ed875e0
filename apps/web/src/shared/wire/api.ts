import type { ControlBody, CreateBody, DeleteBody, MembersBody, SetBody } from '@vivarium/contract';
import type { Query } from './address.ts';
import { get, post } from './call.ts';

/** API client for the Vivarium server. Calls reject with `ApiFault`. */
export const api = {
  ticket: () => post('/api/ticket', {}),
  leave: () => post('/api/leave', {}),
  me: () => get('/api/server/me'),
  node: (path: string, signal?: AbortSignal, at: string | null = null) =>
    get('/api/tree/node', { path, at }, signal),
  children: (
    path: string,
    after?: string,
    more: Partial<Omit<Query<'/api/tree/children'>, 'path' | 'after'>> = {},
  ) => get('/api/tree/children', { path, after, ...more }),
  find: (name: string, signal?: AbortSignal) => get('/api/tree/find', { name }, signal),
  data: (paths: string[], at: string | null = null) =>
    post('/api/tree/data', at === null ? { paths } : { paths, at }),
  /** Fetches a znode's children at the past time `at`, compared with the time `later`. */
  pastChildren: (at: string, later: string | null, path: string, after?: string) =>
    get('/api/past/children', { path, at, with: later, after }),
  largest: (signal?: AbortSignal) => get('/api/tree/largest', {}, signal),
  create: (body: CreateBody) => post('/api/tree/create', body),
  set: (body: SetBody) => post('/api/tree/set', body),
  control: (body: ControlBody) => post('/api/ensemble/control', body),
  members: (signal?: AbortSignal) => get('/api/ensemble/members', {}, signal),
  changeMembers: (body: MembersBody) => post('/api/ensemble/members', body),
  failover: (id: number, signal?: AbortSignal) => get('/api/ensemble/failover', { id: String(id) }, signal),
  delete: (body: DeleteBody) => post('/api/tree/delete', body),
};
