import { infiniteQueryOptions, mutationOptions, queryOptions } from '@tanstack/react-query';
import type {
  AclPlanBody,
  CleanupBody,
  CopyPlanBody,
  DeletePlanBody,
  EditPlanBody,
  JobView,
  PlanRowsQuery,
  PlanTicks,
  ReplacePlanBody,
  SearchBody,
  SizesBody,
} from '@vivarium/contract';
import { getAddress } from '../http/address.ts';
import { get, post, postMutation } from '../http/call.ts';
import { fetchTicket } from './sign-in.ts';

// Jobs are not in the query cache, so these mutations invalidate nothing. Run those that return a job with
// `useJobSubmit`, which adds it to the live store. The functions named `plan…` are for `usePreview`.

export const fetchJob = (id: string) => get('/api/jobs/one', { id });

export const fetchJobItems = (id: string, from: number) => get('/api/jobs/items', { id, from: String(from) });

/** The rows of a job's plan, page by page. */
export const planRowsQuery = (id: string, only: PlanRowsQuery['only'] | null) =>
  infiniteQueryOptions({
    queryKey: ['plan rows', id, only],
    queryFn: ({ pageParam, signal }) =>
      get('/api/jobs/plan', { id, from: String(pageParam), only, whole: 'true' }, signal),
    initialPageParam: 0,
    getNextPageParam: ({ from, rows, more }) => (more ? from + rows.length : undefined),
    gcTime: 0,
  });

/** A finished preview with the counts of its ticked rows. */
export const selectedPlanQuery = (id: string, ticks: PlanTicks) =>
  queryOptions({
    queryKey: ['ticked plan', id, ticks],
    queryFn: () => post('/api/jobs/ticked', { id, ticks }),
    gcTime: 0,
  });

/** Returns the URL of a job's file. A download link cannot send the key header, so the URL contains a ticket. */
export const jobFileMutation = mutationOptions({
  mutationFn: async (id: string) => getAddress('/api/jobs/file', { id, ticket: await fetchTicket() }),
});

export const cancelJob = (id: string) => post('/api/jobs/cancel', { id });

export const cancelJobMutation = mutationOptions({ mutationFn: cancelJob });

export const approveJobMutation = postMutation('/api/jobs/approve');

export const resumeJobMutation = postMutation('/api/jobs/resume');

export const planDelete = (body: DeletePlanBody) => post('/api/bulk/delete-plan', body);

/** Carries out the plan of a subtree's delete, which has a digest, or that of a selection or a rule. */
export const deleteTreeMutation = mutationOptions({
  mutationFn: ({ digest, ...body }: CleanupBody & Pick<JobView, 'digest'>) =>
    digest === null ? post('/api/bulk/cleanup', body) : post('/api/bulk/delete', { ...body, digest }),
});

export const planCopy = (body: CopyPlanBody) => post('/api/bulk/copy-plan', body);

export const copyTreeMutation = postMutation('/api/bulk/copy');

export const planTreeAcl = (body: AclPlanBody) => post('/api/bulk/acl-plan', body);

export const setTreeAclMutation = postMutation('/api/bulk/acl');

export const planReplace = (body: ReplacePlanBody) => post('/api/bulk/replace-plan', body);

export const replaceMutation = postMutation('/api/bulk/replace');

export const planEdit = (body: EditPlanBody) => post('/api/bulk/edit-plan', body);

export const editMutation = postMutation('/api/bulk/edit');

/** Starts a search for text or, without a `query`, for the largest znodes. */
export const searchMutation = mutationOptions({
  mutationFn: (body: SearchBody | SizesBody) =>
    'query' in body ? post('/api/bulk/search', body) : post('/api/bulk/sizes', body),
});
