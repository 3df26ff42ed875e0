import { type ListingQuery, type ListingView, SELECTION_QUERY } from '@vivarium/contract';
import { apiError } from '../../base/faults.ts';
import type { ListingCache } from '../../tree/listing/listings.ts';
import type { JobRunner, Verify } from '../../writes/jobs/job-runner.ts';
import { checkSelection } from '../../writes/jobs/selection.ts';
import { selectedView } from '../../writes/plans/selected-plan.ts';
import { implementRoutes, implementSomeRoutes, type Routes, type SomeHandlers } from './implement.ts';
import { finishedPreview, startJob } from './start-job.ts';

interface ChildrenReadingDeps {
  readonly listings: Pick<ListingCache, 'open' | 'update' | 'openFirst' | 'progress' | 'get'>;
}

async function listingOf(
  { listings }: ChildrenReadingDeps,
  { path, id, after, evenMany, few, first }: ListingQuery,
): Promise<ListingView> {
  if (id !== undefined) return listings.progress(id);
  if (first !== undefined) return listings.openFirst(path);
  return after === undefined
    ? listings.open(path, evenMany === 'true', few === 'true')
    : listings.update(path, after, evenMany === 'true');
}

const childrenReading = (deps: ChildrenReadingDeps) =>
  ({
    'GET /api/children/listing': async ({ query }) => {
      const view = await listingOf(deps, query);
      if (query.withRows === undefined || view.state !== 'ready') return view;
      return { ...view, firstRows: await deps.listings.get(view.id).rows({}) };
    },
    'GET /api/children/rows': ({ query }) => {
      const listing = deps.listings.get(query.listing);
      return listing.rows(query, query.against ? deps.listings.get(query.against, listing.path) : undefined);
    },
  }) satisfies SomeHandlers<'children'>;

export const childrenReadingRoutes = (deps: ChildrenReadingDeps): Routes =>
  implementSomeRoutes('children', childrenReading(deps));

interface ChildrenRouteDeps extends ChildrenReadingDeps {
  readonly jobs: JobRunner;
}

export const childrenRoutes = (deps: ChildrenRouteDeps): Routes =>
  implementRoutes('children', {
    ...childrenReading(deps),
    'POST /api/bulk/cleanup-plan': async (request) => {
      const { path, rule, applicationsToo } = request.body;
      const isSelection = checkSelection(request.body) || request.body.marks !== undefined;
      if ((rule !== undefined) === isSelection)
        throw apiError('BAD_REQUEST', { about: 'body must have either rule or selection' });
      if (rule !== undefined && applicationsToo === true)
        throw apiError('BAD_REQUEST', { about: 'applicationsToo requires a selection, not a rule' });
      return startJob(deps, request, 'cleanupPlan', request.body, path, {
        query: isSelection ? SELECTION_QUERY : null,
      });
    },
    'POST /api/bulk/cleanup': async (request) => {
      const { plan, ticks, guard } = request.body;
      const preview = finishedPreview(deps.jobs, plan, 'cleanupPlan');
      const { path, query } = preview;
      const verify: Verify = async () => ({ plan: await selectedView(deps.jobs, preview, ticks) });
      return startJob(deps, request, 'cleanup', request.body, path, { query, guard, verify });
    },
  });
