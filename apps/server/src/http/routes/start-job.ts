import { isDeepStrictEqual } from 'node:util';
import { hasDigest, type JobKind, type JobResult, type JobView, type WriteGuard } from '@vivarium/contract';
import type { FastifyRequest } from 'fastify';
import { requireReveal, type VisibilityDeps, visibilityOf } from '../../auth/access/visibility.ts';
import { apiError } from '../../base/faults.ts';
import type { Principal } from '../../base/principal.ts';
import { type AclWrite, permitEarlierAcls, type RequestedAclDeps } from '../../writes/acl/requested-acl.ts';
import { type JobRunner, timeOfId, type Verify } from '../../writes/jobs/job-runner.ts';
import type { JobBodies, JobSpec } from '../../writes/jobs/job-spec.ts';
import { StoredPlan } from '../../writes/plans/plan-file.ts';
import { selectedRoots } from '../../writes/plans/selected-plan.ts';
import { authorOf } from './author-of.ts';

const RESTORING: readonly JobKind[] = ['restorePlan', 'restore', 'undo'];
const IMPORTING: readonly JobKind[] = ['importPlan', 'import'];

type JobOptions = Partial<Pick<JobSpec, 'target' | 'query' | 'roots'>> & {
  readonly guard?: WriteGuard | undefined;
  readonly verify?: Verify;
};

/** Starts a job for a request, if it passes `JobChecks`. */
export async function startJob<Kind extends JobKind>(
  { jobs }: { readonly jobs: JobRunner },
  request: FastifyRequest,
  kind: Kind,
  body: JobBodies[Kind],
  path: string,
  { target = null, query = null, roots, guard, verify }: JobOptions = {},
): Promise<JobResult> {
  const author = authorOf(request, guard);
  const spec = { kind, path, target, query, body, author, roots } as JobSpec;
  return { job: await jobs.start({ ...spec, roots: (await selectedRoots(jobs, spec)) ?? roots }, verify) };
}

/**
 * Returns the preview that a request names, which must be finished and have been started with the values in `request`.
 * @throws NOT_FOUND, PLAN_NOT_READY
 */
export function finishedPreview(jobs: JobRunner, id: string, kind: JobKind, request: object = {}): JobView {
  const view = jobs.view(id);
  const body: Record<string, unknown> = { ...jobs.spec(id)?.body };
  const isSame = Object.entries(request).every(([name, value]) => isDeepStrictEqual(body[name], value));
  if (view.kind !== kind || view.state !== 'done' || !isSame) throw apiError('PLAN_NOT_READY');
  return view;
}

/**
 * Refuses to carry out another user's preview of masked values without the right `reveal`. The job would show which of
 * them that user has found to be equal.
 * @throws NO_RIGHT
 */
export function permitPreview(deps: VisibilityDeps, preview: JobView, principal: Principal): void {
  if (preview.who === principal.who) return;
  const { maySeeFindings } = visibilityOf(deps, principal, { sinceMs: timeOfId(preview.id) });
  requireReveal(maySeeFindings(preview, preview.target ?? preview.path));
}

/**
 * Refuses to carry out or resume another user's job, or its preview, if this user could not set its ACLs. Its plan was
 * checked with the other user's permissions.
 * @throws NO_RIGHT, EXPOSES_LOGIN
 */
export async function permitOthersAcls(
  deps: RequestedAclDeps & { readonly jobs: JobRunner },
  { id, kind, who }: JobView,
  principal: Principal,
): Promise<void> {
  if (who === principal.who) return;
  const acls = plannedAcls(deps.jobs.folder(id), kind);
  if (RESTORING.includes(kind)) return permitEarlierAcls(deps, principal, acls);
  if (!IMPORTING.includes(kind) || deps.may(principal, 'reveal')) return;
  // A file's hashes can come from any znode of any ensemble, and the ACLs of the imported znodes would show them.
  for await (const { acl, inheritsAcl } of acls) requireReveal(inheritsAcl === true || !hasDigest(acl));
}

async function* plannedAcls(
  folder: string,
  kind: JobKind,
): AsyncGenerator<AclWrite & { inheritsAcl?: boolean }> {
  const plan = await StoredPlan.open(folder);
  // Without its plan, an import may bring any hash.
  requireReveal(plan !== null || !IMPORTING.includes(kind));
  // Changes count even if the job skips them, because new children inherit their ACLs.
  for await (const step of plan?.steps() ?? []) {
    if (step.op === 'create') yield step;
    if (step.op === 'change' && step.acl !== undefined) yield { path: step.path, acl: step.acl.after };
  }
}
