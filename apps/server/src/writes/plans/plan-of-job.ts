import { isReadOnlyJob, isTooLargeToUndo } from '@vivarium/contract';
import { nullIfSystemError } from '@vivarium/platform';
import { apiError } from '../../base/faults.ts';
import { requireConfirmed } from '../guard/confirmations.ts';
import type { Job } from '../jobs/job.ts';
import type { JobContext } from '../jobs/job-context.ts';
import { countsOf } from '../jobs/job-counts.ts';
import { readsPast } from '../jobs/job-moment.ts';
import { type JobRunner, timeOfId } from '../jobs/job-runner.ts';
import { type JobSpec, mayPrune, previewOf, ticksOf } from '../jobs/job-spec.ts';
import { PlanDraft, type Planner, PlanTally } from './plan-draft.ts';
import { PlanWriter, prunePlans, StoredPlan } from './plan-file.ts';
import { storeSelected } from './selected-plan.ts';
import type { PlannedStep } from './step.ts';
import { StepSizes, withSizeWarnings } from './step-sizes.ts';

/** The plan of a job that writes. */
export interface JobSteps {
  readonly plan: StoredPlan;
  readonly spec: JobSpec;
  /** Whether an earlier run of the job had this plan. */
  readonly isResumed: boolean;
}

/** Runs a planner, and stores its plan in the job's folder. A preview job also shows the plan's counts and items. */
export async function makePlan(job: Job, context: JobContext, planner: Planner): Promise<StoredPlan> {
  const { jobs } = context;
  const report = isReadOnlyJob(job.spec.kind) ? job : new PlanTally();
  const writer = await PlanWriter.open(jobs.folder(job.id));
  try {
    const sizes = new StepSizes(context.chroot);
    const draft = new PlanDraft(report, async (steps) => {
      // Below a missing znode, a planner has no reads that would notice a cancel.
      job.signal.throwIfAborted();
      await writer.append(await withSizeWarnings({ job, context, report, sizes }, steps));
    });
    await planner({ job, context, draft });
    await draft.finish();
    if (mayPrune(job.spec) && report.counted('delete') > 0 && report.counted('undoable') === 0)
      throw apiError('PRUNE_NO_UNDO');
    // A refusal that is only predicted stops no script: the record is whole, and the servers may not check at all.
    const lacksRecord = report.counted('noUndo') > 0 || isTooLargeToUndo(report.counts);
    if (lacksRecord && !mayLackUndo(job.spec, jobs)) throw apiError('NO_UNDO');
    if (!isReadOnlyJob(job.spec.kind))
      requireConfirmed({ uncheckedMembers: job.view.uncheckedMembers }, job.author.guard);
    const plan = await writer.complete({
      counts: report.counts,
      znodes: draft.znodes,
      checks: draft.checks,
      hasLargeWrites: sizes.large.size > 0,
    });
    job.expect(job.view.done);
    const ended = jobs.endedRivals(job.spec).filter(({ canResume }) => !canResume);
    await prunePlans([job, ...ended.reverse()].map(({ id }) => jobs.folder(id)));
    return plan;
  } catch (error) {
    // The first error says why there is no plan.
    await writer.discard().catch(nullIfSystemError);
    throw error;
  }
}

/** Whether the user learns that a new plan has no undo before it is carried out. `GET /api/undo` previews an undo. */
function mayLackUndo(spec: JobSpec, jobs: JobRunner): boolean {
  if (isReadOnlyJob(spec.kind) || spec.kind === 'undo') return true;
  const preview = previewOf(spec);
  return preview !== undefined && countsOf(jobs.view(preview)).get('undoable') === 0;
}

/** Returns the earliest time at which the values in a job's plan and results can have been in the tree. */
export function readSinceMs(id: string, spec: JobSpec | null): number {
  return spec === null || readsPast(spec) ? 0 : timeOfId(previewOf(spec) ?? id);
}

const cache = new WeakMap<Job, Promise<JobSteps>>();

/**
 * Returns the plan of a job that writes: that of its earlier run, or the ticked rows of its preview. Without either, `planner`
 * makes one. Each call for a run returns the same plan, so what was approved is what is carried out.
 */
export function planOfJob(job: Job, context: JobContext, planner: Planner): Promise<JobSteps> {
  const find = async (): Promise<JobSteps> => {
    const { spec } = job;
    const dir = context.jobs.folder(job.id);
    // The undo record is the stored list of an undo, and shrinks to the steps that remain.
    const earlier = spec.kind === 'undo' ? null : await StoredPlan.open(dir);
    if (earlier !== null) return { plan: earlier, spec, isResumed: true };
    const preview = previewOf(spec);
    const ticks = ticksOf(spec);
    if (ticks !== undefined) {
      if (preview === undefined) throw apiError('PLAN_NOT_READY');
      return { plan: await storeSelected(context.jobs, preview, ticks, dir), spec, isResumed: false };
    }
    const shown = preview === undefined ? null : await StoredPlan.open(context.jobs.folder(preview));
    return { plan: await (shown?.shareWith(dir) ?? makePlan(job, context, planner)), spec, isResumed: false };
  };
  return cache.getOrInsertComputed(job, find);
}

/** Returns the plan that a preview has made, or that a job has taken. @throws NOT_FOUND, PLAN_NOT_READY */
export async function storedPlanOf(jobs: JobRunner, id: string): Promise<JobSteps> {
  const { state, kind } = jobs.view(id);
  const spec = jobs.spec(id);
  const plan = isReadOnlyJob(kind) && state !== 'done' ? null : await StoredPlan.open(jobs.folder(id));
  if (plan === null || spec === null) throw apiError('PLAN_NOT_READY');
  return { plan, spec, isResumed: false };
}

/** False for an import that leaves out the changes of its preview. */
export function overwrites({ kind, body }: JobSpec): boolean {
  return kind !== 'import' || body.overwrite;
}

/** Returns a step as a job takes it. */
export function stepFor(spec: JobSpec, step: PlannedStep): PlannedStep {
  const isSkipped = step.op === 'change' && !step.isCheck && !overwrites(spec);
  return isSkipped ? { op: 'none', what: 'kept', path: step.path, detail: 'change' } : step;
}

/** Like `stepsOf`, without a promise for each step. */
export async function* stepChunksOf({ plan, spec }: JobSteps): AsyncGenerator<PlannedStep[]> {
  for await (const lines of plan.lines()) yield lines.map((line) => stepFor(spec, plan.parse(line)));
}

export async function* stepsOf(steps: JobSteps): AsyncGenerator<PlannedStep> {
  for await (const chunk of stepChunksOf(steps)) yield* chunk;
}
