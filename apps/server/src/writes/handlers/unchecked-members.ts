import { checkRequest } from '@vivarium/client';
import { isReadOnlyJob } from '@vivarium/contract';
import type { JobContext } from '../jobs/job-context.ts';
import type { JobSpec } from '../jobs/job-spec.ts';
import { stepOf } from '../planners/undo-plan.ts';
import type { PlannedStep } from '../plans/step.ts';
import { StepSizes } from '../plans/step-sizes.ts';
import { planBeforeStart, selectedSteps } from './planned-steps.ts';

/**
 * Returns the members that cannot be asked now whether they accept the large writes of a job that is about to start.
 * Returns null if it plans no such write.
 *
 * @param resumedId the job's id, if it has run before
 */
export async function uncheckedMembersOf(
  context: JobContext,
  spec: JobSpec,
  resumedId?: string,
): Promise<string[] | null> {
  if (isReadOnlyJob(spec.kind)) return null;
  const sizes = new StepSizes(context.chroot);
  for await (const steps of plannedSteps(context, spec, resumedId)) sizes.add(steps);
  for (const bytes of [...sizes.large].sort((a, b) => b - a)) {
    const { fits, uncheckedMembers } = await checkRequest(context.client(), bytes);
    if (fits) return [...uncheckedMembers];
  }
  return null;
}

/** Yields the steps that a job will carry out, unless its plan is known to have no large ones. */
async function* plannedSteps(
  { jobs, undo }: JobContext,
  spec: JobSpec,
  resumedId?: string,
): AsyncGenerator<PlannedStep[]> {
  if (spec.kind === 'undo') {
    const { steps } = await undo.readRecord(spec.body.id);
    const parents = new Set<string>();
    yield steps.filter((step) => step.op !== 'setQuota').map((step) => stepOf(step, parents));
    return;
  }
  const plan = await planBeforeStart(jobs, spec, resumedId);
  if (plan !== null && plan.summary.hasLargeWrites !== false) yield* selectedSteps(plan, spec);
}
