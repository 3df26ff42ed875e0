import { exportFormatOf } from '../writes/jobs/export-file.ts';
import type { ReadJobContext } from '../writes/jobs/job-context.ts';
import { jobContextAt } from '../writes/jobs/job-moment.ts';
import type { JobHandlers } from '../writes/jobs/job-runner.ts';
import { exportTree } from './export/export-tree.ts';
import { exportZip } from './export/export-zip.ts';
import { searchTree } from './search-tree.ts';
import { sizeTree } from './size-tree.ts';

const EXPORTS = { jsonl: exportTree, zip: exportZip } as const;

/** Returns the jobs that only read, and so work on every source. */
export function readHandlers(
  context: () => Promise<ReadJobContext>,
): Pick<JobHandlers, 'export' | 'search' | 'sizes'> {
  return {
    export: async (job) => EXPORTS[exportFormatOf(job.spec)](job, await jobContextAt(job, await context())),
    search: async (job) => searchTree(job, await jobContextAt(job, await context())),
    sizes: async (job) => sizeTree(job, await jobContextAt(job, await context())),
  };
}
