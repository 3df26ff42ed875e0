import { CLEANUP_RATE, type JobKind, type WritingJob } from '@vivarium/contract';
import { compareTrees } from '../compare/compare-trees.ts';
import { executePlan } from '../execution/execute-plan.ts';
import { requireConfirmed } from '../guard/confirmations.ts';
import type { Job } from '../jobs/job.ts';
import type { JobContext } from '../jobs/job-context.ts';
import { rootsOf } from '../jobs/job-paths.ts';
import type { JobHandler, JobHandlers } from '../jobs/job-runner.ts';
import { ticksOf } from '../jobs/job-spec.ts';
import { planAcls } from '../operations/acl-plan.ts';
import { planCleanup } from '../operations/cleanup-plan.ts';
import { planCopy } from '../operations/copy-plan.ts';
import { planDelete } from '../operations/delete-plan.ts';
import { planEdit } from '../operations/edit-plan.ts';
import { planImport } from '../operations/import-plan.ts';
import { planReplace } from '../operations/replace-plan.ts';
import { planRestore } from '../operations/restore-plan.ts';
import { planUndo } from '../operations/undo-plan.ts';
import { isOvertaken } from '../plans/overtaken-import.ts';
import type { Planner } from '../plans/plan-draft.ts';
import { type JobSteps, makePlan, planOfJob } from '../plans/plan-of-job.ts';
import { wholeMove } from '../plans/selected-plan.ts';
import { deleteAll } from './delete-all.ts';
import { listLeftOver } from './left-over.ts';
import { undoAll } from './undo-all.ts';

const PLANNERS: { readonly [Kind in WritingJob]: Planner<Kind> } = {
  acl: planAcls,
  cleanup: planCleanup,
  copy: planCopy,
  delete: planDelete,
  edit: planEdit,
  import: planImport,
  move: planCopy,
  replace: planReplace,
  restore: planRestore,
  undo: planUndo,
};

function jobContextOf({ session }: Pick<Job, 'session'>, context: JobContext): JobContext {
  return { ...context, ...session };
}

/** Returns the plan of a job that writes. @throws MOVE_LOSES */
export async function planFor(job: Job, context: JobContext): Promise<JobSteps> {
  const { spec } = job;
  const steps = await planOfJob(
    job,
    jobContextOf(job, context),
    PLANNERS[spec.kind as WritingJob] as Planner,
  );
  if (spec.kind === 'move')
    requireConfirmed(wholeMove(spec.path, steps.plan.summary), { ...spec.body.guard, ...spec.author.guard });
  return steps;
}

/** Returns the jobs that write, or that prepare a write. */
export function writeHandlers(context: JobContext): Omit<JobHandlers, 'export' | 'search' | 'sizes'> {
  const preview =
    <Kind extends JobKind>(planner: Planner<Kind>): JobHandler<Kind> =>
    async (job) => {
      await makePlan(job, jobContextOf(job, context), planner as Planner);
    };
  const write: JobHandler<WritingJob> = async (job) =>
    executePlan(job, jobContextOf(job, context), await planFor(job, context));
  const merge: JobHandler<'import' | 'restore'> = async (job) => {
    const steps = await planFor(job, context);
    const own = jobContextOf(job, context);
    await executePlan(job, own, steps, {
      // A pruned znode may have been renamed, so it stays unless all new ones exist.
      spared: async (uncreated) => (uncreated.length > 0 ? 'all' : new Set()),
      afterSteps: async () => {
        if (job.is('import')) await listLeftOver(job, own, steps.plan);
      },
    });
  };
  const moving = (job: Job, run: () => Promise<void>, sources?: readonly string[]): Promise<void> =>
    context.moves.during(job, () => context.undo.stamp(job.author).atMs ?? context.wallMs(), run, sources);
  return {
    compare: (job) => compareTrees(job, context.ensembleHandles),
    aclPlan: preview(planAcls),
    cleanupPlan: preview(planCleanup),
    copyPlan: preview(planCopy),
    deletePlan: preview(planDelete),
    editPlan: preview(planEdit),
    async importPlan(job) {
      await preview<'importPlan'>(planImport)(job);
      if (await isOvertaken(job, context.ensembleHandles.current.turns)) job.add('overtaken');
    },
    replacePlan: preview(planReplace),
    restorePlan: preview(planRestore),
    acl: write,
    copy: write,
    delete: async (job) => deleteAll(job, jobContextOf(job, context), await planFor(job, context)),
    edit: write,
    import: merge,
    async move(job) {
      const steps = await planFor(job, context);
      await moving(job, () => executePlan(job, context, steps), await selectedSources(steps));
    },
    async replace(job) {
      const steps = await planFor(job, context);
      const masked = steps.plan.counted('masked') ?? 0;
      if (masked > 0) {
        job.add('masked', masked);
        job.endsPartly();
      }
      await executePlan(job, jobContextOf(job, context), steps);
    },
    restore: merge,
    async cleanup(job) {
      const { perSecond = CLEANUP_RATE } = job.spec.body;
      await executePlan(job, context, await planFor(job, context), { perSecond });
    },
    async undo(job) {
      const steps = await planFor(job, context);
      await moving(job, () => undoAll(job, jobContextOf(job, context), steps));
    },
  };
}

/** Returns the subtrees that the ticked rows of a move delete; undefined if it has all rows. */
async function selectedSources({ plan, spec }: JobSteps): Promise<string[] | undefined> {
  if (ticksOf(spec) === undefined) return undefined;
  const paths: string[] = [];
  for await (const { op, path } of plan.steps()) if (op === 'delete') paths.push(path);
  return rootsOf(paths);
}
