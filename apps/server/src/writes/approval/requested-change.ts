import type { ProposedChange } from '@vivarium/contract';
import type { JobContext } from '../jobs/job-context.ts';
import { countOf } from '../jobs/job-counts.ts';
import type { JobSpec } from '../jobs/job-spec.ts';
import { selectedTops } from '../jobs/selection.ts';

export interface RequestedChange {
  readonly paths: readonly string[];
  readonly change: ProposedChange;
}

/** Returns the change of existing znodes that a job's request names; null if it names none. */
export async function requestedChangeOf(
  { jobs, listings }: Pick<JobContext, 'jobs' | 'listings'>,
  { kind, path, body }: JobSpec,
): Promise<RequestedChange | null> {
  switch (kind) {
    case 'acl':
      return { paths: [path], change: 'aclBelow' };
    case 'delete':
      return { paths: [path], change: 'delete' };
    case 'move':
      return { paths: (await selectedTops(listings, body)) ?? [path], change: 'delete' };
    case 'edit':
      return { paths: jobs.body(body.plan, 'editPlan').edits.map((edit) => edit.path), change: 'save' };
    case 'cleanup':
      // A cleanup keeps the znodes of applications, unless its preview counts some.
      if (countOf(jobs.view(body.plan), 'ofApplications') === 0) return null;
      return { paths: jobs.body(body.plan, 'cleanupPlan').paths ?? [path], change: 'delete' };
    default:
      return null;
  }
}
