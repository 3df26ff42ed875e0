import type { RestoreBody } from '@vivarium/contract';
import { get, post } from '../wire/call.ts';

/** API client for past states of the tree. Calls reject with `ApiFault`. */
export const pastApi = {
  moment: (at: string, signal?: AbortSignal) => get('/api/past/moment', { at }, signal),
  members: (at: string, signal?: AbortSignal) => get('/api/past/members', { at }, signal),
  steps: (at: string, path: string, signal?: AbortSignal) => get('/api/past/steps', { path, at }, signal),
  /** Fetches the changes between `at` and `later`; a null `later` means now. */
  changes: (at: string, later: string | null, path: string, signal?: AbortSignal) =>
    get('/api/past/changes', { path, at, with: later }, signal),
  restorePlan: (at: string, path: string, isWhole: boolean, signal?: AbortSignal) =>
    get('/api/past/restore-plan', { path, at, below: isWhole ? 'true' : null }, signal),
  restore: (body: RestoreBody) => post('/api/past/restore', body),
};
