import type {
  JobResult,
  MomentView,
  PastChanges,
  PastMembers,
  PastSteps,
  RestoreBody,
  RestorePlan,
} from '@vivarium/contract';
import { atQuery, withQuery } from '../wire/api.ts';
import { get, post } from '../wire/call.ts';

const about = (at: string, path: string): string => `path=${encodeURIComponent(path)}${atQuery(at)}`;

/** API client for past states of the tree. Calls reject with `ApiFault`. */
export const pastApi = {
  moment: (at: string, signal?: AbortSignal) =>
    get<MomentView>(`/api/past/moment?at=${encodeURIComponent(at)}`, signal),
  members: (at: string, signal?: AbortSignal) =>
    get<PastMembers>(`/api/past/members?at=${encodeURIComponent(at)}`, signal),
  steps: (at: string, path: string, signal?: AbortSignal) =>
    get<PastSteps>(`/api/past/steps?${about(at, path)}`, signal),
  /** Fetches the changes between `at` and `later`; a null `later` means now. */
  changes: (at: string, later: string | null, path: string, signal?: AbortSignal) =>
    get<PastChanges>(`/api/past/changes?${about(at, path)}${withQuery(later)}`, signal),
  restorePlan: (at: string, path: string, isWhole: boolean, signal?: AbortSignal) =>
    get<RestorePlan>(`/api/past/restore-plan?${about(at, path)}${isWhole ? '&below=true' : ''}`, signal),
  restore: (body: RestoreBody) => post<JobResult>('/api/past/restore', body),
};
