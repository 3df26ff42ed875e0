import { TYPED_NAME_ABOVE } from '@vivarium/contract';
import { isWithin, nameOf } from '@vivarium/jute';
import { refuse } from '../../base/faults.ts';
import type { ZnodeReader } from '../../tree/znode-reader.ts';
import type { GuardedWrites } from '../../writes/guard/guarded-writes.ts';
import { withHashes } from '../../writes/guard/lock-out.ts';
import type { JobRunner } from '../../writes/jobs/job-runner.ts';
import type { Identity } from '../../writes/znodes/identity.ts';
import { checkNewPath } from '../../writes/znodes/write-limits.ts';
import { confirmedLockOut } from './acl-lock-out.ts';
import { guardOf } from './author-of.ts';
import { implement, implementSome, type Routes, type SomeHandlers } from './implement.ts';
import { startJob } from './start-job.ts';

interface BulkReadingDeps {
  readonly jobs: JobRunner;
}

const bulkReading = (deps: BulkReadingDeps) =>
  ({
    'POST /api/bulk/search': (request) =>
      startJob(deps, request, 'search', request.body.under, { query: request.body.query }),
    'POST /api/bulk/sizes': (request) => startJob(deps, request, 'sizes', request.body.under),
  }) satisfies SomeHandlers<'bulk'>;

export const bulkReadingRoutes = (deps: BulkReadingDeps): Routes => implementSome('bulk', bulkReading(deps));

interface BulkRouteDeps extends BulkReadingDeps {
  readonly reader: ZnodeReader;
  readonly identity: Identity;
  readonly writes: GuardedWrites;
}

export const bulkRoutes = (deps: BulkRouteDeps): Routes =>
  implement('bulk', {
    ...bulkReading(deps),
    'POST /api/bulk/delete-plan': (request) => startJob(deps, request, 'deletePlan', request.body.path),
    'POST /api/bulk/delete': async (request) => {
      const { plan, digest, typedName, ephemeralsToo, guard } = request.body;
      const planned = deps.jobs.view(plan);
      if (planned.kind !== 'deletePlan' || planned.state !== 'done') throw refuse('PLAN_NOT_READY');
      if (planned.digest !== digest) throw refuse('SUBTREE_CHANGED');
      const verify = (): void => {
        const counted = new Map(planned.counts);
        const name = nameOf(planned.path);
        if ((planned.total ?? 0) > TYPED_NAME_ABOVE && typedName !== name)
          throw refuse('WRONG_NAME', { about: name });
        if ((counted.get('ephemeral') ?? 0) > 0 && ephemeralsToo !== true) throw refuse('EPHEMERALS_INSIDE');
      };
      return startJob(deps, request, 'delete', planned.path, { guard, verify });
    },
    'POST /api/bulk/copy-plan': (request) => startJob(deps, request, 'copyPlan', request.body.path),
    'POST /api/bulk/copy': async (request) => {
      const { kind, path, target, guard } = request.body;
      checkNewPath(target);
      if (isWithin(target, path)) throw refuse('TARGET_INSIDE');
      const verify = async (): Promise<void> => {
        if ((await deps.reader.stat(target)) !== null) throw refuse('NODEEXISTS');
      };
      return startJob(deps, request, kind, path, { target, guard, verify });
    },
    'POST /api/bulk/acl': async (request) => {
      const { path, guard } = request.body;
      const body = { ...request.body, acl: withHashes(request.body.acl) };
      const verify = async (): Promise<void> => {
        await confirmedLockOut(deps, { acl: body.acl, guard: guardOf(request, guard) });
      };
      return startJob(deps, request, 'acl', path, { body, guard, verify });
    },
  });
