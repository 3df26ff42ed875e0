import { isReadOnlyJob, type JobKind, type JobView, writtenPaths } from '@vivarium/contract';
import { type VisibilityDeps, visibilityOf } from '../../auth/access/visibility.ts';
import { idOf, type Principal } from '../../base/principal.ts';
import { confirmationsOf } from '../guard/confirmations.ts';
import type { JobRunner } from './job-runner.ts';

export interface JobAccessDeps extends VisibilityDeps {
  readonly jobs: JobRunner;
}

/**
 * Who may see another person's job, besides those with the right `audit`.
 * - `editors`: everybody who may write where it works.
 * - `searchers`: its `query` is the text of a search, which may be a masked value, so masks hide the job too.
 * - `editorsWithoutText`: it has such a text, but editors must be able to approve and cancel it.
 */
const AUDIENCE: { readonly [Kind in JobKind]: 'editors' | 'searchers' | 'editorsWithoutText' } = {
  acl: 'editors',
  aclPlan: 'editors',
  cleanup: 'editors',
  cleanupPlan: 'editors',
  compare: 'editors',
  copy: 'editors',
  copyPlan: 'editors',
  delete: 'editors',
  deletePlan: 'editors',
  edit: 'editors',
  editPlan: 'editors',
  export: 'editors',
  import: 'editors',
  importPlan: 'editors',
  move: 'editors',
  replace: 'editorsWithoutText',
  replacePlan: 'searchers',
  restore: 'editors',
  restorePlan: 'editors',
  search: 'searchers',
  sizes: 'editors',
  undo: 'editors',
};

/** Whether somebody may cancel or resume a job: its author, or somebody who may write where it works. */
export function mayManageJob(deps: JobAccessDeps, principal: Principal, job: JobView): boolean {
  const { jobs, may } = deps;
  if (isReadOnlyJob(job.kind) && hasOthersLogin(jobs, principal, job)) return false;
  if (job.who === principal.who) return true;
  if (AUDIENCE[job.kind] === 'searchers' && mayNameMasked(deps, principal, job)) return false;
  const written = writtenPaths(jobs.spec(job.id) ?? job);
  const paths = written.length === 0 ? [job.target ?? job.path] : written;
  return paths.every((path) => may(principal, 'edit', path));
}

/** Whether somebody may see a job. Everybody who may approve a job may also manage it, and so sees it. */
export function maySeeJob(deps: JobAccessDeps, principal: Principal, job: JobView): boolean {
  if (isReadOnlyJob(job.kind) && hasOthersLogin(deps.jobs, principal, job))
    return isAskedToApprove(deps, principal, job);
  return deps.may(principal, 'audit') || mayManageJob(deps, principal, job);
}

/** Whether somebody may see the search that a job has its text from; true if it has none. */
export function maySeeSearchOf(deps: JobAccessDeps, principal: Principal, job: JobView): boolean {
  const { jobs, may } = deps;
  if (AUDIENCE[job.kind] === 'editors' || job.who === principal.who || may(principal, 'audit')) return true;
  // The replace of an earlier release does not say where its search began.
  const body = jobs.spec(job.id)?.body;
  const under = (body && 'under' in body ? body.under : undefined) ?? '/';
  return !mayNameMasked(deps, principal, job) && may(principal, 'edit', under);
}

/** Returns a job as a user gets it, in an answer or on the stream. */
export function jobShownTo(deps: JobAccessDeps, principal: Principal, job: JobView): JobView {
  const query = maySeeSearchOf(deps, principal, job) ? job.query : null;
  const shown = { ...withConfirmations(deps.jobs, job), query };
  if (job.who === principal.who || deps.may(principal, 'audit')) return shown;
  // This flag would tell who has read a masked value.
  const { usesMasked: _, ...rest } = shown;
  return rest;
}

function withConfirmations(jobs: JobRunner, job: JobView): JobView {
  if (!isReadOnlyJob(job.kind) || job.state !== 'done') return job;
  const spec = jobs.spec(job.id);
  const kind = spec?.kind === 'copyPlan' && spec.body.kind === 'move' ? 'move' : job.kind;
  const confirmations = confirmationsOf({ plan: { ...job, kind }, uncheckedMembers: job.uncheckedMembers });
  return confirmations.length === 0 ? job : { ...job, confirmations };
}

/** Whether somebody may read the rows of a visible job. Those of a replace show its text in the unmasked values. */
export function maySeeRows(deps: JobAccessDeps, principal: Principal, job: JobView): boolean {
  return maySeeSearchOf(deps, principal, job) || isAskedToApprove(deps, principal, job);
}

/** Whether the text of a job's search may be a value that is masked for this user. */
function mayNameMasked(deps: JobAccessDeps, principal: Principal, job: JobView): boolean {
  const author = deps.jobs.spec(job.id)?.author;
  const mayStillFind =
    job.state !== 'done' && isReadOnlyJob(job.kind) && (!author || deps.may(author, 'reveal'));
  return !visibilityOf(deps, principal).maySeeFindings(mayStillFind ? { usesMasked: true } : job, '/');
}

/** Shows data that a shell's own logins have read only to their owner and to the job's approvers. */
export function maySeeZnodes(deps: JobAccessDeps, principal: Principal, job: JobView): boolean {
  return !hasOthersLogin(deps.jobs, principal, job) || isAskedToApprove(deps, principal, job);
}

function hasOthersLogin(jobs: JobRunner, principal: Principal, { id }: JobView): boolean {
  const owner = jobs.spec(id)?.loginOwner;
  return owner !== undefined && owner !== idOf(principal);
}

/** Whether this job, or one that has it as its preview, waits for an approval that the user may give. */
function isAskedToApprove(deps: JobAccessDeps, principal: Principal, { id }: JobView): boolean {
  return deps.jobs
    .list()
    .some(
      (job) =>
        job.plan !== undefined &&
        [job.id, job.plan.preview].includes(id) &&
        mayManageJob(deps, principal, job),
    );
}
