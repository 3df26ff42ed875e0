import { compareTrees } from '../../compare/compare-trees.ts';
import { toolsAt } from '../job-moment.ts';
import type { Works } from '../job-runner.ts';
import { aclTree } from './acl-tree.ts';
import { cleanup } from './cleanup.ts';
import { cleanupPlan } from './cleanup-plan.ts';
import { copyPlan, copyTree, moveTree } from './copy-tree.ts';
import { deletePlan, deleteTree } from './delete-tree.ts';
import { exportTree } from './export-tree.ts';
import { importPlan, importTree } from './import-tree.ts';
import { restoreTree } from './restore-tree.ts';
import { searchTree } from './search-tree.ts';
import { sizeTree } from './size-tree.ts';
import type { ReadingTools, Tools } from './tools.ts';
import { undoAll } from './undo-all.ts';

/** Returns the implementation of each kind of job. */
export function allWorks(tools: Tools): Works {
  return {
    ...readingWorks(async () => tools),
    deletePlan: (job) => deletePlan(job, tools),
    delete: (job) => deleteTree(job, tools),
    cleanupPlan: (job) => cleanupPlan(job, tools),
    cleanup: (job) => cleanup(job, tools),
    copyPlan: (job) => copyPlan(job, tools),
    copy: (job) => copyTree(job, tools),
    move: (job) => moveTree(job, tools),
    acl: (job) => aclTree(job, tools),
    importPlan: (job) => importPlan(job, tools),
    import: (job) => importTree(job, tools),
    restore: (job) => restoreTree(job, tools),
    compare: (job) => compareTrees(job, tools.sides),
    undo: (job) => undoAll(job, tools),
  };
}

/** Returns the jobs that only read, and so work on every source. */
export function readingWorks(tools: () => Promise<ReadingTools>): Pick<Works, 'export' | 'search' | 'sizes'> {
  return {
    export: async (job) => exportTree(job, await toolsAt(job, await tools())),
    search: async (job) => searchTree(job, await toolsAt(job, await tools())),
    sizes: async (job) => sizeTree(job, await toolsAt(job, await tools())),
  };
}
