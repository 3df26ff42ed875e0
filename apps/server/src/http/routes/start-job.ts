import type { JobKind, JobResult, WriteGuard } from '@vivarium/contract';
import type { FastifyRequest } from 'fastify';
import type { JobSpec } from '../../writes/jobs/job.ts';
import type { JobRunner } from '../../writes/jobs/job-runner.ts';
import { authorOf } from './author-of.ts';

type JobOptions = Partial<Pick<JobSpec, 'target' | 'query' | 'body'>> & { guard?: WriteGuard | undefined };

/** Starts a job for a request. A job that writes must first pass the write guard. */
export async function startJob(
  { jobs }: { readonly jobs: JobRunner },
  request: FastifyRequest,
  kind: JobKind,
  path: string,
  { target = null, query = null, body = request.body, guard }: JobOptions = {},
): Promise<JobResult> {
  return { job: await jobs.start({ kind, path, target, query, body, author: authorOf(request, guard) }) };
}
