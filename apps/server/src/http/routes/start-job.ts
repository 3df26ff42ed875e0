import type { JobKind, JobResult, WriteGuard } from '@vivarium/contract';
import type { FastifyRequest } from 'fastify';
import type { JobSpec } from '../../writes/jobs/job.ts';
import type { JobRunner } from '../../writes/jobs/job-runner.ts';
import { authorOf } from './author-of.ts';

type JobOptions = Partial<Pick<JobSpec, 'target' | 'query' | 'body'>> & {
  readonly guard?: WriteGuard | undefined;
  /** Checks that only this kind of request needs. They run after those of the author's rights and the safe mode. */
  readonly verify?: () => Promise<void> | void;
};

/** Starts a job for a request, if it passes `JobChecks`. */
export async function startJob(
  { jobs }: { readonly jobs: JobRunner },
  request: FastifyRequest,
  kind: JobKind,
  path: string,
  { target = null, query = null, body = request.body, guard, verify }: JobOptions = {},
): Promise<JobResult> {
  const author = authorOf(request, guard);
  return { job: await jobs.start({ kind, path, target, query, body, author }, verify) };
}
