import { ZooKeeperError } from '@vivarium/client';
import type { JobView } from '@vivarium/contract';
import { ErrorCode, parentOf } from '@vivarium/jute';
import { BATCHES_AT_ONCE } from '@vivarium/shell';
import type { StepRange } from '../jobs/job-spec.ts';
import { storedPlanOf } from '../plans/plan-of-job.ts';
import type { PlannedStep } from '../plans/step.ts';
import { type LineContext, UNREACHED_VERSION } from './line-context.ts';

/** The znodes that no server deletes. */
const UNDELETABLE: readonly string[] = ['/', '/zookeeper', '/zookeeper/config', '/zookeeper/quota'];

/**
 * Returns the steps of a delete plan that zkCli.sh would leave. It sends them as transactions of `batch` deletes. One
 * refused delete fails its transaction, and after the first failure only those that are in flight still run.
 */
export async function stepsLeftByZkCli(
  context: LineContext,
  preview: JobView,
  batch: number,
): Promise<StepRange[]> {
  const total = preview.total ?? 0;
  const size = batch > 0 ? batch : total;
  const isRefused = await refusalsOf(context, preview);
  const left: StepRange[] = [];
  /** Znodes with a child that is left. */
  const occupied = new Set<string>();
  let transaction: string[] = [];
  let hasFailed = false;
  let end = 0;
  for await (const step of (await storedPlanOf(context.jobs, preview.id)).plan.steps()) {
    end += 1;
    hasFailed ||= occupied.has(step.path) || (await isRefused(step));
    if (transaction.push(step.path) < size && end < total) continue;
    if (hasFailed) {
      left.push({ start: end - transaction.length, end });
      for (const path of transaction) occupied.add(parentOf(path));
    }
    if (end >= (left[0]?.start ?? Infinity) + BATCHES_AT_ONCE * size)
      return [...left, { start: end, end: total }];
    transaction = [];
    hasFailed = false;
  }
  return left;
}

/** Returns a function that predicts whether the servers refuse a delete of the plan. */
async function refusalsOf(
  context: LineContext,
  { path: top, total }: JobView,
): Promise<(step: PlannedStep) => Promise<boolean> | boolean> {
  const { chroot, tree } = context.session;
  // The permission to delete the top is in its parent's ACL, which is unreadable or outside the chroot.
  const isTopUnchecked = top === '/' || (await tree.acl(parentOf(top))) === 'NOAUTH';
  let checksAcls: Promise<boolean> | undefined;
  return ({ path, warnings }) => {
    if (UNDELETABLE.includes(path === '/' ? chroot || path : chroot + path)) return true;
    // A single delete cannot stop halfway, so the server decides.
    if (total === 1) return false;
    if (path === top && isTopUnchecked) return isDenied(context, path);
    if (warnings?.includes('denied') !== true) return false;
    // If the servers allow one delete that the ACLs forbid, they check none for this session, as with skipACL.
    checksAcls ??= isDenied(context, path);
    return checksAcls;
  };
}

/** Asks the servers with a delete that cannot succeed: they check the permission before the version. */
async function isDenied({ session, signal }: LineContext, path: string): Promise<boolean> {
  try {
    await session.client().multi().delete(path, UNREACHED_VERSION).commit({ signal });
    return false;
  } catch (error) {
    if (!(error instanceof ZooKeeperError)) throw error;
    return error.code !== ErrorCode.badVersion;
  }
}
