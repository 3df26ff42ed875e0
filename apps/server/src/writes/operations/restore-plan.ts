import { createHash } from 'node:crypto';
import type { PastTree } from '@vivarium/observe';
import { apiError } from '../../base/faults.ts';
import type { Replica } from '../../tree/replica.ts';
import { requestedAclsOf } from '../acl/requested-acl.ts';
import type { JobContext } from '../jobs/job-context.ts';
import { syncWithLeader, upToDate } from '../jobs/read-subtree.ts';
import { type CurrentNodeResult, currentReaderOf, readCurrent, readReplica } from '../plans/current-node.ts';
import { pastNodes } from '../plans/past-nodes.ts';
import { PlanDraft, type PlannerContext, PlanTally } from '../plans/plan-draft.ts';
import { StepChecks } from '../plans/step-checks.ts';
import { unmaskTestOf } from '../plans/unmasking.ts';
import { ExtraSubtrees, planPrune } from './prune-steps.ts';
import { type TargetOptions, TargetPlanner } from './target-planner.ts';

/** The subject of a restore: a past znode and, if `below`, its whole subtree. */
interface Restore extends Pick<TargetOptions, 'read' | 'visibility' | 'unmasks' | 'requestedAcls'> {
  readonly past: PastTree;
  readonly path: string;
  readonly below: boolean;
  readonly extras?: ExtraSubtrees | undefined;
}

/** Returns the reader of the current tree: from the replica, which must be up to date, or else from the ensemble. */
export function presentOf(
  replica: Replica | null,
  ensemble: Pick<JobContext, 'tree' | 'kindOf'>,
): (path: string) => Promise<CurrentNodeResult> {
  return (path) => (replica === null ? readCurrent(ensemble, path) : readReplica(replica, path));
}

/** Plans resetting znodes to an earlier state. Ephemeral nodes are skipped. Only pruning deletes later znodes. */
export async function planRestore(planning: PlannerContext<'restorePlan' | 'restore'>): Promise<void> {
  const { job, context, draft } = planning;
  const { path, at, below, prune } = job.spec.body;
  const extras = below && prune === true ? new ExtraSubtrees(path) : undefined;
  if (extras && path === '/') throw apiError('PRUNE_ROOT');
  const past = await context.pastAt(at);
  if (extras && past.origin?.lacksZnodes?.(path)) throw apiError('PRUNE_PARTIAL');
  const replica = await upToDate(job, context, '/');
  const present = presentOf(replica, context);
  await syncWithLeader(job, context);
  const restore: Restore = {
    past,
    path,
    below,
    read: replica === null ? currentReaderOf(job, context) : (each) => job.withRetry(() => present(each)),
    visibility: { hides: context.visibilityOf(job.author).hides },
    unmasks: unmaskTestOf(job, context),
    extras,
  };
  const checks = await StepChecks.open(job, context, path);
  const requestedAcls = requestedAclsOf(context.ensembleHandles.current, job.author, checks.us);
  const result = await addSteps(draft, { ...restore, requestedAcls }, checks, (nodes) => job.advance(nodes));
  if (extras) await planPrune(planning, checks, await extras.roots(planning));
  if (job.spec.kind !== 'restore') job.digest(result);
  else if (result !== job.spec.body.digest) throw apiError('SUBTREE_CHANGED');
}

export interface RestoreCounts {
  readonly create: number;
  readonly change: number;
  /** Digest of the znodes' current state. */
  readonly digest: string;
}

/**
 * Counts the steps of a restore without storing them.
 * @throws NONODE if the znode did not exist at that past moment
 */
export async function countRestore(restore: Omit<Restore, 'unmasks'>): Promise<RestoreCounts> {
  const counts = new PlanTally();
  const digest = await addSteps(
    new PlanDraft(counts, () => undefined),
    { ...restore, unmasks: () => false },
    null,
  );
  return { create: counts.counted('create'), change: counts.counted('change'), digest };
}

/** Adds the steps of a restore, and returns a digest of the znodes' current state. */
async function addSteps(
  draft: PlanDraft,
  { past, path, below, read, visibility, unmasks, extras, requestedAcls }: Restore,
  checks: StepChecks | null,
  onPlanned?: (nodes: number) => void,
): Promise<string> {
  draft.report.names('create', 'change', 'same', 'conflict', 'skipped', 'hidden', 'failed', 'bytes');
  const digest = createHash('sha256');
  const planner = new TargetPlanner(draft, {
    kind: 'restore',
    read,
    visibility,
    unmasks,
    requestedAcls,
    checks,
    isExact: true,
    onCompared(node, current) {
      extras?.see(node, current);
      if (node.isImplied && current !== null) return;
      // The replica knows the stat of an unreadable znode, but a server may refuse it. Both must give the same digest.
      const stat = current === 'NOAUTH' || current?.value.is === 'denied' ? null : current?.stat;
      digest.update(`${node.path}\0${stat?.czxid ?? 0}\0${stat?.mzxid ?? 0}\0${stat?.aversion ?? 0}\0`);
    },
  });
  for await (const chunk of pastNodes(past, path, below)) {
    await planner.add(chunk);
    onPlanned?.(chunk.filter(({ isImplied }) => !isImplied).length);
  }
  await planner.finish();
  return digest.digest('hex');
}
