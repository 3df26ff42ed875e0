import type { JobResult, JobView } from '@vivarium/contract';
import { heldJob } from './held-job.ts';

/** Returns the answer that names a job on /a which has already ended. Its id is its kind. */
export function finishedJob(
  kind: JobView['kind'],
  counts: Record<string, number>,
  facts: Partial<JobView> = {},
): JobResult {
  const { plan: _held, ...job } = heldJob;
  const ended = { state: 'done', endedAtMs: 1, fault: null } as const;
  return { job: { ...job, ...ended, id: kind, kind, counts: Object.entries(counts), ...facts } };
}
