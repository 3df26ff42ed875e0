import { CLEANUP_RATE, type CleanupBody, type WritingJob } from '@vivarium/contract';
import { compareTrees } from '../../compare/compare-trees.ts';
import { carryOut } from '../../plans/carry-out.ts';
import type { Planner } from '../../plans/plan-draft.ts';
import { type JobSteps, makePlan, planOfJob } from '../../plans/plan-of-job.ts';
import { exportFormatOf } from '../export-file.ts';
import type { Job } from '../job.ts';
import { toolsAt } from '../job-moment.ts';
import type { Work, Works } from '../job-runner.ts';
import { planAcls } from './acl-plan.ts';
import { planCleanup } from './cleanup-plan.ts';
import { planCopy } from './copy-plan.ts';
import { deleteAll } from './delete-all.ts';
import { planDelete } from './delete-plan.ts';
import { exportTree } from './export-tree.ts';
import { exportZip } from './export-zip.ts';
import { planImport } from './import-plan.ts';
import { planReplace } from './replace-plan.ts';
import { planRestore } from './restore-plan.ts';
import { searchTree } from './search-tree.ts';
import { sizeTree } from './size-tree.ts';
import type { ReadingTools, Tools } from './tools.ts';
import { undoAll } from './undo-all.ts';
import { planUndo } from './undo-plan.ts';

const PLANNERS: { readonly [Kind in WritingJob]: Planner } = {
  acl: planAcls,
  cleanup: planCleanup,
  copy: planCopy,
  delete: planDelete,
  import: planImport,
  move: planCopy,
  replace: planReplace,
  restore: planRestore,
  undo: planUndo,
};

const EXPORTS = { jsonl: exportTree, zip: exportZip } as const;

function toolsOf({ session }: Job, tools: Tools): Tools {
  return { ...tools, ...session };
}

/** Returns the plan of a job that writes. */
export function planFor(job: Job, tools: Tools): Promise<JobSteps> {
  return planOfJob(job, toolsOf(job, tools), PLANNERS[job.spec.kind as WritingJob]);
}

/** Returns the implementation of each kind of job. */
export function allWorks(tools: Tools): Works {
  const preview =
    (kind: WritingJob): Work =>
    async (job) => {
      await makePlan(job, toolsOf(job, tools), PLANNERS[kind]);
    };
  const write: Work = async (job) => carryOut(job, toolsOf(job, tools), await planFor(job, tools));
  const moving = (job: Job, run: () => Promise<void>): Promise<void> =>
    tools.moves.during(job, () => tools.undo.stamp(job.author).atMs ?? tools.wallMs(), run);
  return {
    ...readingWorks(async () => tools),
    compare: (job) => compareTrees(job, tools.sides),
    aclPlan: preview('acl'),
    cleanupPlan: preview('cleanup'),
    copyPlan: preview('copy'),
    deletePlan: preview('delete'),
    importPlan: preview('import'),
    replacePlan: preview('replace'),
    restorePlan: preview('restore'),
    acl: write,
    copy: write,
    delete: async (job) => deleteAll(job, toolsOf(job, tools), await planFor(job, tools)),
    import: write,
    async move(job) {
      const steps = await planFor(job, tools);
      await moving(job, () => carryOut(job, tools, steps));
    },
    replace: write,
    restore: write,
    async cleanup(job) {
      const { perSecond = CLEANUP_RATE } = job.spec.body as CleanupBody;
      await carryOut(job, tools, await planFor(job, tools), { perSecond });
    },
    async undo(job) {
      const steps = await planFor(job, tools);
      await moving(job, () => undoAll(job, toolsOf(job, tools), steps));
    },
  };
}

/** Returns the jobs that only read, and so work on every source. */
export function readingWorks(tools: () => Promise<ReadingTools>): Pick<Works, 'export' | 'search' | 'sizes'> {
  return {
    export: async (job) => EXPORTS[exportFormatOf(job.spec)](job, await toolsAt(job, await tools())),
    search: async (job) => searchTree(job, await toolsAt(job, await tools())),
    sizes: async (job) => sizeTree(job, await toolsAt(job, await tools())),
  };
}
