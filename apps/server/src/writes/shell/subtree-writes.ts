import { isDeepStrictEqual } from 'node:util';
import { ZooKeeperError } from '@vivarium/client';
import type { JobItem, JobKind, JobView } from '@vivarium/contract';
import { ErrorCode } from '@vivarium/jute';
import type { TreeWriter } from '@vivarium/shell';
import { apiError, FaultError } from '../../base/faults.ts';
import { idOf } from '../../base/principal.ts';
import { requireConfirmed } from '../guard/confirmations.ts';
import { countOf } from '../jobs/job-counts.ts';
import type { JobBodies } from '../jobs/job-spec.ts';
import { selectedView } from '../plans/selected-plan.ts';
import { ConfirmationRequiredError, confirmFinal, type LineContext } from './line-context.ts';
import { stepsLeftByZkCli } from './refused-deletes.ts';
import { confirmLockOut } from './znode-writes.ts';

/** The errors of ZooKeeper for the reasons why a job leaves a znode. */
const ERRORS: Readonly<Record<string, number>> = {
  NOAUTH: ErrorCode.noAuth,
  NONODE: ErrorCode.noNode,
  BADVERSION: ErrorCode.badVersion,
  RECREATED: ErrorCode.badVersion,
  INVALIDACL: ErrorCode.invalidACL,
  BADARGUMENTS: ErrorCode.badArguments,
};

/** The request of a job, with the top of its subtree. */
type SubtreeRequest<Kind extends JobKind> = JobBodies[Kind] & { readonly path: string };

/**
 * Returns the shell's writes to subtrees, which are the jobs of Tree. A person reviews the plan, and then follows the
 * job on the page. A script waits for both.
 */
export function subtreeWrites(context: LineContext): Pick<TreeWriter, 'deleteAll' | 'setAclBelow'> {
  const { consent, jobs } = context;
  const checked = consent?.ticks && { ticks: consent.ticks };
  return {
    async deleteAll(path, batch) {
      if (consent !== undefined) {
        if (path === '/') throw apiError('ROOT_UNDELETABLE');
        const plan = await reviewed(context, 'deletePlan', { path });
        requireConfirmed({ plan: await selectedView(jobs, plan, consent.ticks) }, consent);
        await executePlan(context, 'delete', { path, plan: plan.id, digest: plan.digest ?? '', ...checked });
        return true;
      }
      const plan = await planned(context, 'deletePlan', { path, isUnseen: true });
      // Like zkCli.sh, delete nothing of a subtree that cannot be listed.
      if (countOf(plan, 'hidden') > 0) {
        const hidden = (await jobs.allItems(plan.id)).find(({ detail }) => detail === 'NOAUTH');
        throw new ZooKeeperError(ErrorCode.noAuth, hidden?.path ?? path);
      }
      const left = await stepsLeftByZkCli(context, plan, batch);
      if (left.reduce((sum, { start, end }) => sum + end - start, 0) === plan.total) return false;
      confirmIrreversible(context, plan);
      requireConfirmed({ plan }, { typedName: context.typedName, ephemeralsToo: true });
      const request = { path, plan: plan.id, digest: plan.digest ?? '', isUnseen: true, left };
      return (await executePlan(context, 'delete', request)).fault === null;
    },
    async setAclBelow(path, typed, { version = -1 }, onRefused) {
      const acl = await context.requestedAcl(path, typed);
      const request = { path, acl, ...(version === -1 ? {} : { aversion: version }) };
      await confirmLockOut(context, acl);
      const plan =
        consent === undefined
          ? await planned(context, 'aclPlan', { ...request, setsEqual: true })
          : await reviewed(context, 'aclPlan', request);
      if (consent === undefined) confirmIrreversible(context, plan);
      const job = await executePlan(context, 'acl', { ...request, plan: plan.id, ...checked });
      if (consent !== undefined) return countOf(await selectedView(jobs, plan, consent.ticks), 'change');
      const left = (await jobs.allItems(job.id)).filter(({ what }) => what === 'failed');
      const unlisted = (await jobs.allItems(plan.id)).find(
        ({ detail }) => detail === 'CHILDREN_UNREADABLE' || detail === 'NOAUTH',
      );
      for (const item of left) if (item.detail !== 'CHILDREN_UNREADABLE') onRefused(errorOf(item), item.path);
      if (unlisted !== undefined) throw new ZooKeeperError(ErrorCode.noAuth, unlisted.path);
      return countOf(job, 'set') + countOf(job, 'same');
    },
  };
}

/** A script does not see the plan, in which a person reads that its writes cannot be undone. @throws IRREVERSIBLE */
function confirmIrreversible(context: LineContext, plan: JobView): void {
  if (countOf(plan, 'undoable') === 0 || countOf(plan, 'ephemeral') > 0)
    confirmFinal(context, { path: plan.path });
}

/** Returns the preview that the user has confirmed. Without one, starts it. @throws Unconfirmed, PLAN_NOT_READY */
async function reviewed<Kind extends JobKind>(
  context: LineContext,
  kind: Kind,
  request: SubtreeRequest<Kind>,
): Promise<JobView> {
  const { consent, jobs } = context;
  if (consent?.plan === undefined) {
    const { id } = await startPreview(context, kind, request);
    throw new ConfirmationRequiredError({ path: request.path, plan: id });
  }
  const plan = jobs.view(consent.plan);
  if (plan.kind !== kind || plan.state !== 'done' || !isDeepStrictEqual(jobs.body(plan.id, kind), request))
    throw apiError('PLAN_NOT_READY');
  return plan;
}

async function planned<Kind extends JobKind>(
  context: LineContext,
  kind: Kind,
  request: SubtreeRequest<Kind>,
): Promise<JobView> {
  const plan = await endOf(context, await startPreview(context, kind, request));
  if (plan.fault?.code === 'NONODE') throw new ZooKeeperError(ErrorCode.noNode, request.path);
  if (plan.fault !== null) throw new FaultError(plan.fault);
  return plan;
}

async function startPreview<Kind extends JobKind>(
  context: LineContext,
  kind: Kind,
  request: SubtreeRequest<Kind>,
): Promise<JobView> {
  const { session, signal } = context;
  await session.client().sync('/', { signal });
  // Fails as the first request of zkCli.sh does, if the znode is missing or may not be read.
  await session.client().getData(request.path, { signal });
  return start(context, kind, request);
}

/** Starts the job of a plan. For a script, waits for its end. */
async function executePlan<Kind extends JobKind>(
  context: LineContext,
  kind: Kind,
  request: SubtreeRequest<Kind>,
): Promise<JobView> {
  const { consent, made, jobs } = context;
  const started = await start(context, kind, request);
  made.job = started.id;
  if (consent !== undefined) return started;
  const job = await endOf(context, started).finally(() => {
    const { undo } = jobs.view(started.id);
    if (undo !== null) made.undo = undo;
  });
  // A job that fails without naming a znode was stopped as a whole, for example by a lock.
  if (job.state === 'failed' && job.fault !== null && job.itemsFound === 0) throw new FaultError(job.fault);
  return job;
}

function start<Kind extends JobKind>(
  { jobs, author, session }: LineContext,
  kind: Kind,
  body: SubtreeRequest<Kind>,
): Promise<JobView> {
  const loginOwner = session.hasOwnLogin() ? idOf(author) : undefined;
  const spec = { kind, path: body.path, target: null, query: null, body, author, loginOwner };
  return jobs.start(spec, undefined, session);
}

/** Waits for a job, and cancels it at the line's time limit. @throws UNKNOWN_OUTCOME if it was stopped */
async function endOf({ jobs, signal }: LineContext, { id }: JobView): Promise<JobView> {
  const cancel = (): void => {
    if (jobs.view(id).endedAtMs === null) jobs.cancel(id);
  };
  if (signal.aborted) cancel();
  signal.addEventListener('abort', cancel);
  await jobs.ended(id);
  signal.removeEventListener('abort', cancel);
  const job = jobs.view(id);
  if (job.state === 'cancelled' || job.state === 'interrupted') throw apiError('UNKNOWN_OUTCOME');
  return job;
}

function errorOf({ detail, path }: JobItem): ZooKeeperError {
  return new ZooKeeperError(ERRORS[detail ?? ''] ?? ErrorCode.noAuth, path);
}
