import { sequenceCounterOf } from '@vivarium/base';
import { COUNTER_STEPS_MAX, type PlanCount } from '@vivarium/contract';
import type { Job } from '../jobs/job.ts';
import { countsOf } from '../jobs/job-counts.ts';
import { releasedCleanupSteps } from '../plans/cleanup-file.ts';
import type { PlannerContext } from '../plans/plan-draft.ts';
import { everythingOf } from '../plans/step.ts';
import { StepChecks } from '../plans/step-checks.ts';
import { type CleanupCandidate, chooseCleanup } from './cleanup-choice.ts';
import { planDeletes } from './delete-steps.ts';

/** Plans a clean-up. A znode stays if it is used in any way before its turn, even by a child that comes and goes. */
export async function planCleanup(planning: PlannerContext<'cleanupPlan' | 'cleanup'>): Promise<void> {
  const { job, context, draft } = planning;
  if (job.spec.kind === 'cleanup') {
    const { plan } = job.spec.body;
    for (const step of await releasedCleanupSteps(context.jobs, plan)) draft.add(step);
    for (const [name, count] of countsOf<PlanCount>(context.jobs.view(plan)))
      if (name !== 'undoable') draft.report.add(name, count);
  }
  if (!job.is('cleanupPlan')) return;
  job.names('delete', 'withData', 'ephemeral', 'bytes');
  const { groups, skipped } = await chooseCleanup(job, context);
  tally(job, groups.flat());
  for (const [why, path] of skipped) job.item(why, path);
  await planDeletes(planning, await StepChecks.open(job, context, job.spec.path), groups, everythingOf);
}

/** Counts and lists the znodes to delete. */
function tally(job: Job<'cleanupPlan'>, nodes: readonly CleanupCandidate[]): void {
  for (const { path, stat, made } of nodes) {
    job.add('delete');
    job.add('bytes', stat.dataLength);
    if (stat.dataLength > 0) job.add('withData');
    if (made.kind === 'ephemeral') job.add('ephemeral');
    if (!made.isKnown) job.add('kindUnknown');
    if (sequenceCounterOf(stat) > 0) job.add('counters');
    if (sequenceCounterOf(stat) > COUNTER_STEPS_MAX) job.add('countersLost');
    job.item('delete', path, { bytes: stat.dataLength });
  }
}
