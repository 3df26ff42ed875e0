import { executePlan } from '../execution/execute-plan.ts';
import type { Job } from '../jobs/job.ts';
import type { JobContext } from '../jobs/job-context.ts';
import { type JobSteps, stepsOf } from '../plans/plan-of-job.ts';

/** Carries out the delete of a subtree. */
export async function deleteAll(job: Job<'delete'>, context: JobContext, steps: JobSteps): Promise<void> {
  const { isUnseen = false, left = [] } = job.spec.body;
  const skipped = new Set<string>();
  if (left.length > 0) {
    job.endsPartly();
    let at = 0;
    for await (const { path } of stepsOf(steps)) {
      if (left.some(({ start, end }) => start <= at && at < end)) skipped.add(path);
      at += 1;
    }
  }
  await executePlan(job, context, steps, { isUnseen, spared: async () => skipped });
}
