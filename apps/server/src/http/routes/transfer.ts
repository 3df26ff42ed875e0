import { COMPARISON_QUERY, type ImportBody, isFolderFormat, type JobResult } from '@vivarium/contract';
import type { FastifyRequest } from 'fastify';
import { apiError } from '../../base/faults.ts';
import type { Principal } from '../../base/principal.ts';
import { excludePatternsOf } from '../../read-jobs/export/exported-nodes.ts';
import { withHashes } from '../../writes/acl/lock-out.ts';
import type { RequestedAclDeps } from '../../writes/acl/requested-acl.ts';
import { type ChoiceDeps, storeChosen } from '../../writes/compare/chosen-differences.ts';
import { confirmationsOf } from '../../writes/guard/confirmations.ts';
import type { Verify } from '../../writes/jobs/job-runner.ts';
import { isViewerPlan } from '../../writes/jobs/job-spec.ts';
import { checkSelection } from '../../writes/jobs/selection.ts';
import { checkSources } from '../../writes/operations/check-sources.ts';
import { selectedView } from '../../writes/plans/selected-plan.ts';
import { targetPath } from '../../writes/transfer/target-path.ts';
import { authorOf } from './author-of.ts';
import { implementRoutes, implementSomeRoutes, type Routes, type SomeHandlers } from './implement.ts';
import { visibleJob } from './jobs.ts';
import { finishedPreview, permitOthersAcls, permitPreview, startJob } from './start-job.ts';

type TransferDeps = ChoiceDeps & Pick<RequestedAclDeps, 'identity'>;
type TransferReadingDeps = Pick<ChoiceDeps, 'jobs'>;

const transferReading = (deps: TransferReadingDeps) =>
  ({
    'POST /api/transfer/export': (request) => {
      const { path, at, selection, plan, format, version, withoutSecrets, dropAcls } = request.body;
      checkSelection(request.body);
      excludePatternsOf(request.body);
      // A selection and a clean-up's preview name znodes of the live tree.
      if (at !== undefined && (selection ?? plan) !== undefined) throw apiError('BAD_REQUEST');
      if (format === 'zip' ? version !== undefined : withoutSecrets || dropAcls)
        throw apiError('BAD_REQUEST');
      return startJob(deps, request, 'export', request.body, path, {
        query: format === 'zip' ? format : null,
      });
    },
  }) satisfies SomeHandlers<'transfer'>;

export const transferReadingRoutes = (deps: TransferReadingDeps): Routes =>
  implementSomeRoutes('transfer', transferReading(deps));

export const transferRoutes = (deps: TransferDeps): Routes =>
  implementRoutes('transfer', {
    ...transferReading(deps),
    'POST /api/transfer/upload': ({ raw, query, principal }) =>
      deps.uploads.save(raw, deps.ensembleHandles.current.client, query, {
        isByViewer: isViewer(deps, principal),
      }),
    'POST /api/transfer/import-plan': async (request) => {
      const { root, source } = await deps.uploads.head(request.body.upload);
      const target = targetPath(request.body.target ?? root);
      await checkSources(deps.uploads, request.body, target);
      const query = deps.uploads.origins.get(request.body.upload) ?? source;
      const { upload, acl, keepAcls = !deps.uploads.withAcls.has(upload) } = request.body;
      const isAsCompared = target === root && !request.body.overrides?.length;
      const deletes = isAsCompared ? deps.uploads.deletions.get(upload) : undefined;
      const body = {
        ...request.body,
        keepAcls,
        isByViewer: isViewer(deps, request.principal) || undefined,
        ...(deletes && { deletes }),
        ...(acl && { acl: withHashes(acl) }),
      };
      return startJob(deps, request, 'importPlan', body, root, { target, query });
    },
    'POST /api/transfer/compare': (request) => {
      const { body, principal } = request;
      deps.ensembleHandles.other(body, principal);
      return startJob(deps, request, 'compare', request.body, body.path, { query: body.otherPath });
    },
    'POST /api/transfer/choose-differences': (request) => storeChosen(deps, request.body, authorOf(request)),
    'POST /api/transfer/import': (request) => startImport(deps, request, request.body),
    'POST /api/transfer/rehearse': (request) => {
      const { rules, may } = deps.ensembleHandles.current;
      visibleJob({ rules, may, jobs: deps.jobs }, request.principal, request.body.plan);
      return startImport(deps, request, { ...request.body, dryRun: true });
    },
  });

function isViewer({ ensembleHandles }: ChoiceDeps, principal: Principal): boolean {
  return !ensembleHandles.current.may(principal, 'edit');
}

async function startImport(
  deps: TransferDeps,
  request: FastifyRequest,
  asked: ImportBody,
): Promise<JobResult> {
  const planned = finishedPreview(deps.jobs, asked.plan, 'importPlan');
  // The plan's `path` is the root inside the file, which says nothing about the tree.
  const target = planned.target ?? planned.path;
  const verify: Verify = async () => {
    const { rules, may } = deps.ensembleHandles.current;
    permitPreview({ rules, may }, planned, request.principal);
    await permitOthersAcls({ ...deps, may }, planned, request.principal);
    // Leaving out rows adds no confirmation, so most plans need not be counted again.
    if (confirmationsOf({ plan: planned }).length === 0) return {};
    return { plan: await selectedView(deps.jobs, planned, asked.ticks, asked.overwrite) };
  };
  const namesAction = isFolderFormat(planned.query) || planned.query?.startsWith(COMPARISON_QUERY);
  const query = namesAction ? planned.query : null;
  if (asked.dryRun === true) {
    const author = authorOf(request, asked.guard);
    await deps.jobs.rehearse({ kind: 'import', path: target, target, query, body: asked, author }, verify);
    return { job: planned };
  }
  // Its masks were checked only in the ensembles that the viewer may see.
  if (isViewerPlan(deps.jobs.spec(planned.id))) throw apiError('PLAN_NOT_READY');
  const { prune, upload, overrides } = deps.jobs.body(planned.id, 'importPlan');
  const body = { ...asked, prunedTo: prune === true ? upload : undefined, overrides };
  return startJob(deps, request, 'import', body, target, {
    target,
    query,
    guard: asked.guard,
    verify,
  });
}
