import type {
  ChildrenPage,
  ControlBody,
  ControlResult,
  CreateBody,
  CreateResult,
  DeleteBody,
  DeleteResult,
  FailoverView,
  FoundNodes,
  LargestNodes,
  LeaveResult,
  Me,
  MembersBody,
  MembersView,
  NodeView,
  ReadDataResult,
  SetBody,
  SetResult,
  TicketResult,
} from '@vivarium/contract';
import { get, post } from './call.ts';

/** Returns the query string parameter that selects a past point in time; empty for the present. */
export function atQuery(at: string | null): string {
  return at === null ? '' : `&at=${encodeURIComponent(at)}`;
}

/** Returns the query string parameter that selects a later time to compare with; empty for the present. */
export function withQuery(later: string | null): string {
  return later === null ? '' : `&with=${encodeURIComponent(later)}`;
}

/** API client for the Vivarium server. Calls reject with `ApiFault`. */
export const api = {
  ticket: () => post<TicketResult>('/api/ticket', {}),
  leave: () => post<LeaveResult>('/api/leave', {}),
  me: () => get<Me>('/api/server/me'),
  node: (path: string, signal?: AbortSignal, at: string | null = null) =>
    get<NodeView>(`/api/tree/node?path=${encodeURIComponent(path)}${atQuery(at)}`, signal),
  children: (path: string, after?: string, order = '') =>
    get<ChildrenPage>(
      `/api/tree/children?path=${encodeURIComponent(path)}${
        after === undefined ? '' : `&after=${encodeURIComponent(after)}`
      }${order}`,
    ),
  find: (name: string, signal?: AbortSignal) =>
    get<FoundNodes>(`/api/tree/find?name=${encodeURIComponent(name)}`, signal),
  data: (paths: readonly string[], at: string | null = null) =>
    post<ReadDataResult>('/api/tree/data', at === null ? { paths } : { paths, at }),
  /** Fetches a znode's children at the past time `at`, compared with the time `later`. */
  pastChildren: (at: string, later: string | null, path: string, after?: string) =>
    get<ChildrenPage>(
      `/api/past/children?path=${encodeURIComponent(path)}${atQuery(at)}${withQuery(later)}${
        after === undefined ? '' : `&after=${encodeURIComponent(after)}`
      }`,
    ),
  largest: (signal?: AbortSignal) => get<LargestNodes>('/api/tree/largest', signal),
  create: (body: CreateBody) => post<CreateResult>('/api/tree/create', body),
  set: (body: SetBody) => post<SetResult>('/api/tree/set', body),
  control: (body: ControlBody) => post<ControlResult>('/api/ensemble/control', body),
  members: (signal?: AbortSignal) => get<MembersView>('/api/ensemble/members', signal),
  changeMembers: (body: MembersBody) => post<MembersView>('/api/ensemble/members', body),
  failover: (id: number, signal?: AbortSignal) =>
    get<FailoverView>(`/api/ensemble/failover?id=${id}`, signal),
  delete: (body: DeleteBody) => post<DeleteResult>('/api/tree/delete', body),
};
