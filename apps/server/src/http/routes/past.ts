import type { MaskDeps } from '../../auth/access/masks.ts';
import { visibilityOf } from '../../auth/access/visibility.ts';
import { apiError } from '../../base/faults.ts';
import { oldTreeWarnings } from '../../features/applications/old-tree-warnings.ts';
import type { PastReader, PastTreeReader } from '../../history/past/open-past.ts';
import type { RequestedAclDeps } from '../../writes/acl/requested-acl.ts';
import type { JobRunner, Verify } from '../../writes/jobs/job-runner.ts';
import { selectedView } from '../../writes/plans/selected-plan.ts';
import { implementRoutes, implementSomeRoutes, type Routes, type SomeHandlers } from './implement.ts';
import { finishedPreview, permitOthersAcls, permitPreview, startJob } from './start-job.ts';

interface PastReadingDeps {
  readonly past: PastReader;
}

const pastReading = ({ past }: PastReadingDeps) =>
  ({
    'GET /api/past/moment': ({ query }) => past.moment(query.at),
    'GET /api/past/outline': async ({ query }) => (await past.readersAt(query.at)).outline(),
    'GET /api/past/children': ({ query }) => past.children(query, query.path, query.after),
    'GET /api/past/changes': ({ query }) => past.changes(query, query.path),
    'GET /api/past/steps': ({ query }) => past.steps(query.at, query.path),
  }) satisfies SomeHandlers<'past'>;

export const pastReadingRoutes = (deps: PastReadingDeps): Routes =>
  implementSomeRoutes('past', pastReading(deps));

interface PastRouteDeps extends Pick<MaskDeps, 'rules'>, RequestedAclDeps {
  readonly past: PastTreeReader;
  readonly jobs: JobRunner;
}

export const pastRoutes = ({ past, jobs, rules, may, identity }: PastRouteDeps): Routes =>
  implementRoutes('past', {
    ...pastReading({ past }),
    'GET /api/past/members': ({ query }) => past.members(query.at),
    'GET /api/past/warnings': async ({ query }) => {
      const applications = await (await past.readersAt(query.at)).applications.instances();
      return { warnings: oldTreeWarnings(applications, query.path) };
    },
    'POST /api/past/restore-plan': (request) =>
      startJob({ jobs }, request, 'restorePlan', request.body, request.body.path, { query: request.body.at }),
    'POST /api/past/restore': async (request) => {
      const { body, principal } = request;
      const { path, at, below, digest, guard } = body;
      const verify: Verify = async () => {
        if (body.plan === undefined) {
          const isMasked = visibilityOf({ rules, may }, principal, {}).hides;
          const { create, change, digest: current } = await past.restorePlan(at, path, below, isMasked);
          if (current !== digest) throw apiError('SUBTREE_CHANGED');
          return { plan: { kind: 'restorePlan', path, counts: Object.entries({ create, change }) } };
        }
        const preview = finishedPreview(jobs, body.plan, 'restorePlan', { path, at, below });
        permitPreview({ rules, may }, preview, principal);
        await permitOthersAcls({ jobs, may, identity }, preview, principal);
        if (preview.digest !== digest) throw apiError('SUBTREE_CHANGED');
        return { plan: await selectedView(jobs, preview, body.ticks) };
      };
      return startJob({ jobs }, request, 'restore', request.body, path, { query: at, guard, verify });
    },
  });
