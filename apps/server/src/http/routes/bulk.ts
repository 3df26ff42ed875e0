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
import { finishedPreview, startJob } from './start-job.ts';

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
      const planned = finishedPreview(deps.jobs, plan, 'deletePlan');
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
    'POST /api/bulk/copy-plan': async (request) => {
      const { kind = 'copy', path, target } = request.body;
      if (target === undefined) return startJob(deps, request, 'copyPlan', path);
      const verify = targetCheck(deps, path, target);
      return startJob(deps, request, 'copyPlan', path, { target, body: { kind, path, target }, verify });
    },
    'POST /api/bulk/copy': async (request) => {
      const { kind, path, target, plan, guard } = request.body;
      const verify = targetCheck(deps, path, target);
      if (plan !== undefined) finishedPreview(deps.jobs, plan, 'copyPlan', { kind, path, target });
      return startJob(deps, request, kind, path, { target, guard, verify });
    },
    'POST /api/bulk/acl-plan': (request) => {
      const { path, acl } = request.body;
      return startJob(deps, request, 'aclPlan', path, { body: { path, acl: withHashes(acl) } });
    },
    'POST /api/bulk/acl': async (request) => {
      const { path, plan, guard } = request.body;
      const body = { ...request.body, acl: withHashes(request.body.acl) };
      if (plan !== undefined) finishedPreview(deps.jobs, plan, 'aclPlan', { path, acl: body.acl });
      const verify = async (): Promise<void> => {
        await confirmedLockOut(deps, { acl: body.acl, guard: guardOf(request, guard) });
      };
      return startJob(deps, request, 'acl', path, { body, guard, verify });
    },
  });

/**
 * Checks the path of a copy's target, and returns the check that the target does not exist.
 * @throws TOO_LARGE, TARGET_INSIDE
 */
function targetCheck({ reader }: BulkRouteDeps, path: string, target: string): () => Promise<void> {
  checkNewPath(target);
  if (isWithin(target, path)) throw refuse('TARGET_INSIDE');
  return async () => {
    if ((await reader.stat(target)) !== null) throw refuse('NODEEXISTS');
  };
}
