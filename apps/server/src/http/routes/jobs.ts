import { createReadStream } from 'node:fs';
import { backupOfMoment, isReadOnlyJob, type JobView, ROUTES } from '@vivarium/contract';
import { Perms } from '@vivarium/jute';
import { hiddenLoginsOf, maySeeHashes } from '../../auth/access/acl-hashes.ts';
import type { MaskDeps } from '../../auth/access/masks.ts';
import { type MoveFilter, wasMasked } from '../../auth/access/past-rules.ts';
import { recordReveal } from '../../auth/access/record-reveal.ts';
import { requireReveal, visibilityOf } from '../../auth/access/visibility.ts';
import { apiError, noRight } from '../../base/faults.ts';
import type { Principal } from '../../base/principal.ts';
import { containsDigest, containsMasked } from '../../read-jobs/export/export-tree.ts';
import { zipContainsMasked } from '../../read-jobs/export/export-zip.ts';
import { PACKED, streamStored } from '../../storage/files/packed-lines.ts';
import type { SessionLogins } from '../../writes/acl/identity.ts';
import { aclMayGrant, NO_LOGIN, provenIdentities } from '../../writes/acl/lock-out.ts';
import type { Approvals } from '../../writes/approval/approvals.ts';
import type { EnsembleHandles } from '../../writes/jobs/ensemble-handles.ts';
import { exportFormatOf, wholeExport } from '../../writes/jobs/export-file.ts';
import {
  type JobAccessDeps,
  jobShownTo,
  mayManageJob,
  maySeeJob,
  maySeeRows,
  maySeeSearchOf,
  maySeeZnodes,
} from '../../writes/jobs/job-access.ts';
import { permitMoments } from '../../writes/jobs/job-moment.ts';
import { undoScope } from '../../writes/jobs/job-paths.ts';
import type { JobRunner } from '../../writes/jobs/job-runner.ts';
import { readSinceMs, storedPlanOf } from '../../writes/plans/plan-of-job.ts';
import { planRows } from '../../writes/plans/plan-rows.ts';
import { selectedView } from '../../writes/plans/selected-plan.ts';
import type { UndoStore } from '../../writes/undo/undo-store.ts';
import { authorOf } from './author-of.ts';
import { implementRoutes, implementSomeRoutes, type Routes, type SomeHandlers } from './implement.ts';
import { permitOthersAcls } from './start-job.ts';

interface JobReadingDeps extends MaskDeps {
  readonly jobs: JobRunner;
  /** Absent where there is nothing to compare with. */
  readonly ensembleHandles?: EnsembleHandles;
  /** Absent where no job writes. */
  readonly approvals?: Approvals;
}

const jobReading = (deps: JobReadingDeps) =>
  ({
    'GET /api/jobs': ({ principal }) => ({
      jobs: deps.jobs
        .list()
        .filter((job) => maySeeJob(deps, principal, job))
        .map((job) => jobShownTo(deps, principal, job)),
    }),
    'GET /api/jobs/one': ({ principal, query }) => ({ job: visibleJob(deps, principal, query.id) }),
    'GET /api/jobs/items': async (request) => {
      const { principal } = request;
      const { id, from = '0' } = request.query;
      permitResults(deps, principal, id);
      const page = await deps.jobs.items(id, Number(from));
      // A search has found masked values if the mask was set after it.
      const { permitReveal } = visibilityOf(deps, principal, sinceOf(deps, id));
      const revealed = page.items.flatMap(({ what, path }) =>
        what === 'data' && permitReveal(path) ? path : [],
      );
      await recordReveal(deps, revealed, authorOf(request));
      return page;
    },
    'GET /api/jobs/file': async (request, reply) => {
      const { principal } = request;
      const { id } = request.query;
      permitResults(deps, principal, id);
      const { who, path: root } = deps.jobs.view(id);
      // The file has the password hashes that its author may see.
      if (principal.person !== undefined && who !== principal.who && !maySeeHashes(deps.may, principal, root))
        throw noRight('edit');
      const { path, size } = await wholeExport(deps.jobs.folder(id), deps.jobs.view(id));
      const since = sinceOf(deps, id);
      const { hadMask } = visibilityOf(deps, principal, since);
      const format = exportFormatOf(deps.jobs.view(id));
      if (format === 'jsonl' && (await containsDigest(path, hiddenLoginsOf(deps, principal))))
        throw noRight('reveal');
      const reveals =
        wasMasked(deps.rules(), 'masksBelow', root, since) &&
        (await (format === 'zip' ? zipContainsMasked(path, root, hadMask) : containsMasked(path, hadMask)));
      if (reveals && !deps.may(principal, 'reveal')) throw noRight('reveal');
      if (reveals) await recordReveal(deps, [root], authorOf(request));
      // Znode data may be malicious, so browsers must download it, never render it.
      return reply
        .type(ROUTES.jobs['GET /api/jobs/file'].gives)
        .header('content-length', size)
        .header('content-disposition', attachmentOf(root, id, format))
        .header('content-security-policy', 'sandbox')
        .send(
          path.endsWith(PACKED) ? streamStored(path) : createReadStream(path, { end: Math.max(0, size - 1) }),
        );
    },
    'POST /api/jobs/cancel': async (request) => {
      const { principal, body } = request;
      const job = managedJob(deps, principal, body.id);
      const isRejected = await deps.approvals?.reject(body.id, authorOf(request));
      return { job: jobShownTo(deps, principal, isRejected ? job : deps.jobs.cancel(body.id)) };
    },
  }) satisfies SomeHandlers<'jobs'>;

export const jobReadingRoutes = (deps: JobReadingDeps): Routes =>
  implementSomeRoutes('jobs', jobReading(deps));

interface JobRouteDeps extends JobReadingDeps {
  readonly approvals: Approvals;
  readonly identity: SessionLogins;
  readonly undo: UndoStore;
  readonly ensembleHandles: EnsembleHandles;
}

export const jobRoutes = (deps: JobRouteDeps): Routes =>
  implementRoutes('jobs', {
    ...jobReading(deps),
    'GET /api/jobs/plan': async ({ principal, query }) => {
      const { kind, query: moment } = jobWithRows(deps, principal, query.id);
      // Somebody who approves the restore of a backup sees its paths, even without the right to read backups.
      const isClosed =
        kind === 'restore' && backupOfMoment(moment ?? '') !== null && !deps.may(principal, 'backup');
      // A masked value is shown only on a request for it, which is audited.
      const since = sinceOf(deps, query.id);
      const { hadMask } = visibilityOf(deps, principal, since);
      const steps = await storedPlanOf(deps.jobs, query.id);
      // An undo may bring back values that only the login of somebody's shell could read.
      const us = kind === 'undo' ? await deps.identity.identities().catch(() => NO_LOGIN) : null;
      return planRows(
        steps,
        query,
        (path) => isClosed || hadMask(path),
        deps.ensembleHandles.masksOfSource(steps.spec, since),
        (acl) => us === null || aclMayGrant(acl, Perms.read, provenIdentities(us)),
      );
    },
    'POST /api/jobs/ticked': async ({ principal, body: { id, ticks } }) => {
      const job = jobWithRows(deps, principal, id);
      if (!isReadOnlyJob(job.kind) || job.state !== 'done') throw apiError('PLAN_NOT_READY');
      return { job: jobShownTo(deps, principal, await selectedView(deps.jobs, job, ticks)) };
    },
    'POST /api/jobs/approve': async (request) => {
      const { id, alone = null } = request.body;
      await deps.approvals.approve(id, authorOf(request), alone);
      return { job: jobShownTo(deps, request.principal, deps.jobs.view(id)) };
    },
    'POST /api/jobs/resume': async (request) => {
      const { id, guard } = request.body;
      const job = managedJob(deps, request.principal, id);
      const { kind, query, canResume } = job;
      permitSearchOf(deps, request.principal, id);
      await permitOthersAcls(deps, job, request.principal);
      const scope = kind === 'undo' && canResume ? undoScope(await deps.undo.read(query ?? '')) : undefined;
      return { job: await deps.jobs.resume(id, authorOf(request, guard), scope) };
    },
  });

function sinceOf({ jobs }: JobReadingDeps, id: string): MoveFilter {
  return { sinceMs: readSinceMs(id, jobs.spec(id)) };
}

/** Returns a job that the user may see. @throws NOT_FOUND, NO_RIGHT */
export function visibleJob(deps: JobAccessDeps, principal: Principal, id: string): JobView {
  const job = deps.jobs.view(id);
  if (!maySeeJob(deps, principal, job)) throw noRight('audit');
  return jobShownTo(deps, principal, job);
}

/** Checks that the user may become the author of a job with the search text of this one. @throws NOT_FOUND, NO_RIGHT */
export function permitSearchOf(deps: JobAccessDeps, principal: Principal, id: string): void {
  if (!maySeeSearchOf(deps, principal, deps.jobs.view(id))) throw noRight('audit');
}

/** Returns a job whose plan and results the user may see. @throws NOT_FOUND, NO_RIGHT, OTHERS_LOGIN */
function readableJob(deps: JobAccessDeps, principal: Principal, id: string): JobView {
  visibleJob(deps, principal, id);
  // Further checks need the facts that the user is not shown.
  const job = deps.jobs.view(id);
  if (!maySeeZnodes(deps, principal, job)) throw apiError('OTHERS_LOGIN');
  return job;
}

/** Returns a job whose rows the user may read. @throws NOT_FOUND, NO_RIGHT, OTHERS_LOGIN */
function jobWithRows(deps: JobAccessDeps, principal: Principal, id: string): JobView {
  const job = readableJob(deps, principal, id);
  if (!maySeeRows(deps, principal, job)) throw noRight('audit');
  if (isReadOnlyJob(job.kind)) permitMoments(deps.may, principal, deps.jobs.spec(id)?.body);
  return job;
}

/** Returns a job that the user may cancel and resume. @throws NOT_FOUND, NO_RIGHT */
function managedJob(deps: JobReadingDeps, principal: Principal, id: string): JobView {
  const job = deps.jobs.view(id);
  if (!mayManageJob(deps, principal, job)) throw noRight('edit');
  return job;
}

/**
 * Checks that the user may read a job's results. If another user started the job and it may have met masked values, the
 * `reveal` right is required, because the results may contain those values.
 * @throws NO_RIGHT
 */
function permitResults(deps: JobReadingDeps, principal: Principal, id: string): void {
  const job = readableJob(deps, principal, id);
  const permit = (side: MaskDeps, path: string): void =>
    requireReveal(
      job.who === principal.who || visibilityOf(side, principal, sinceOf(deps, id)).maySeeFindings(job, path),
    );
  permitMoments(deps.may, principal, deps.jobs.spec(id)?.body);
  permit(deps, job.path);
  if (job.kind !== 'compare' || deps.ensembleHandles === undefined) return;
  // The results name znodes of the other side too.
  const body = deps.jobs.body(id, job.kind);
  permit(deps.ensembleHandles.other(body, principal), body.otherPath);
}

/** Names an export after its subtree. Programs that read only `filename`, such as curl, get the job's id. */
function attachmentOf(root: string, id: string, ending: string): string {
  const words = (root.match(/[\p{L}\p{N}._]+/gu) ?? ['root']).join('-');
  const name = encodeURIComponent([...words].slice(-60).join(''));
  return `attachment; filename="znodes-${id}.${ending}"; filename*=UTF-8''znodes-${name}.${ending}`;
}
