import { refuse } from '../../base/faults.ts';
import type { JobRunner } from '../../writes/jobs/job-runner.ts';
import type { Uploads } from '../../writes/jobs/uploads.ts';
import { targetPath } from '../../writes/transfer/target-path.ts';
import { implement, type Routes } from './implement.ts';
import { startJob } from './start-job.ts';

interface TransferRouteDeps {
  readonly jobs: JobRunner;
  readonly uploads: Uploads;
}

export const transferRoutes = (deps: TransferRouteDeps): Routes =>
  implement('transfer', {
    'POST /api/transfer/export': (request) => startJob(deps, request, 'export', request.body.path),
    'POST /api/transfer/upload': (request) => deps.uploads.save(request.raw),
    'POST /api/transfer/import-plan': async (request) => {
      const { root, source } = await deps.uploads.head(request.body.upload);
      const target = targetPath(request.body.target ?? root);
      return startJob(deps, request, 'importPlan', root, { target, query: source });
    },
    'POST /api/transfer/import': async (request) => {
      const planned = deps.jobs.view(request.body.plan);
      if (planned.kind !== 'importPlan' || planned.state !== 'done') throw refuse('PLAN_NOT_READY');
      // The plan's `path` is the root inside the file, which says nothing about the tree.
      const target = planned.target ?? planned.path;
      return startJob(deps, request, 'import', target, { target, guard: request.body.guard });
    },
  });
