import { mutationOptions } from '@tanstack/react-query';
import type {
  AclTreeBody,
  ApproveBody,
  CopyPlanBody,
  CopyTreeBody,
  DeletePlanBody,
  DeleteTreeBody,
  ResumeBody,
  SearchBody,
  SizesBody,
} from '@vivarium/contract';
import { getAddress } from '../wire/address.ts';
import { get, post } from '../wire/call.ts';
import { fetchTicket } from './sign-in.ts';

// Jobs are not in the query cache, so these mutations invalidate nothing. Run those that return a job with
// `useJobSubmit`, which adds it to the live store.

export const fetchJobItems = (id: string, from: number) => get('/api/jobs/items', { id, from: String(from) });

/** Returns the URL of a job's file. A download link cannot send the key header, so the URL contains a ticket. */
export const jobFileMutation = mutationOptions({
  mutationFn: async (id: string) => getAddress('/api/jobs/file', { id, ticket: await fetchTicket() }),
});

export const cancelJobMutation = mutationOptions({
  mutationFn: (id: string) => post('/api/jobs/cancel', { id }),
});

export const approveJobMutation = mutationOptions({
  mutationFn: (body: ApproveBody) => post('/api/jobs/approve', body),
});

export const resumeJobMutation = mutationOptions({
  mutationFn: (body: ResumeBody) => post('/api/jobs/resume', body),
});

export const planDeleteMutation = mutationOptions({
  mutationFn: (body: DeletePlanBody) => post('/api/bulk/delete-plan', body),
});

export const deleteTreeMutation = mutationOptions({
  mutationFn: (body: DeleteTreeBody) => post('/api/bulk/delete', body),
});

export const planCopyMutation = mutationOptions({
  mutationFn: (body: CopyPlanBody) => post('/api/bulk/copy-plan', body),
});

export const copyTreeMutation = mutationOptions({
  mutationFn: (body: CopyTreeBody) => post('/api/bulk/copy', body),
});

export const setTreeAclMutation = mutationOptions({
  mutationFn: (body: AclTreeBody) => post('/api/bulk/acl', body),
});

/** Starts a search for text or, without a `query`, for the largest znodes. */
export const searchMutation = mutationOptions({
  mutationFn: (body: SearchBody | SizesBody) =>
    'query' in body ? post('/api/bulk/search', body) : post('/api/bulk/sizes', body),
});
