import { isWithin, movedPath, parentOf } from '@vivarium/jute';
import { nullIf } from '@vivarium/platform';
import { FaultError } from '../../base/faults.ts';
import type { Job } from '../jobs/job.ts';
import type { JobContext } from '../jobs/job-context.ts';
import { readSubtree, type WalkWants } from '../jobs/read-subtree.ts';
import { ImportSources } from '../operations/import-sources.ts';
import { readExtraNodes } from '../operations/prune-steps.ts';
import type { StoredPlan } from '../plans/plan-file.ts';

/** The reasons for keeping a znode that depend on its state, so that they may have ended since the preview. */
const TRANSIENT_REASONS: readonly string[] = ['pruneEphemeral', 'pruneUnreadable', 'pruneParent'];

/** The znodes of a plan's target, grouped by their planned outcome. */
interface PlannedTree {
  /** The znodes of the source. */
  readonly wanted: Set<string>;
  /** Those of them whose children the source does not tell, such as an ephemeral znode of an export. */
  readonly opaque: Set<string>;
  /** Why each extra znode is kept. */
  readonly kept: Map<string, string>;
  /** The czxid of each znode to delete. */
  readonly deleted: Map<string, number | undefined>;
}

/**
 * Lists the znodes that a pruning import leaves in its target although a new plan would delete them. Nobody has reviewed
 * those deletes, so the znodes stay, and the job is only partly done.
 */
export async function listLeftOver(job: Job<'import'>, context: JobContext, plan: StoredPlan): Promise<void> {
  const { path: target, body } = job.spec;
  // A user who deselects rows does not ask that the target matches the source.
  if (body.prunedTo === undefined || body.ticks !== undefined) return;
  const planned = await plannedTreeOf(plan, target);
  let roots = await extraRoots(job, context, planned);
  if (roots.length === 0) return;
  // Only the latest uploads are stored. Without its upload, the plan still says what was kept in the preview.
  const uploads = [body.prunedTo, ...(body.overrides ?? [])];
  const sources = await ImportSources.open(context, uploads, target).catch(nullIf(FaultError));
  const recorded = (sources?.all ?? []).flatMap(({ head: { root, leftOut = [] }, place }) =>
    leftOut.map(({ path }) => movedPath(path, root, place)),
  );
  if (recorded.length > 0) {
    // A directory whose value was omitted is part of the source, but has no step.
    for (const path of recorded) want(planned, target, path);
    roots = await extraRoots(job, context, planned);
  }
  const whyUnknown = (path: string): string | null => {
    const why = planned.kept.get(path);
    return why === undefined || TRANSIENT_REASONS.includes(why) ? (sources?.whyUnknown(path) ?? null) : why;
  };
  const { prunable } = await readExtraNodes({ job, context }, roots, { whyUnknown });
  for (const { path, stat } of prunable) {
    // A planned delete that was not made is already listed.
    if (planned.deleted.has(path) && planned.deleted.get(path) === stat?.czxid) continue;
    job.add('leftOver');
    job.item('leftOver', path, { detail: planned.kept.has(path) ? 'noLongerKept' : 'appeared' });
    job.endsPartly();
  }
}

async function plannedTreeOf(plan: StoredPlan, target: string): Promise<PlannedTree> {
  const tree: PlannedTree = {
    wanted: new Set([target]),
    opaque: new Set(),
    kept: new Map(),
    deleted: new Map(),
  };
  for await (const step of plan.steps()) {
    const { path } = step;
    if (step.op === 'delete') tree.deleted.set(path, step.expects.czxid);
    else if (step.op !== 'none') want(tree, target, path);
    else if (step.what === 'kept') tree.kept.set(path, step.detail ?? '');
    else if (step.what !== 'countersLost') {
      tree.opaque.add(path);
      want(tree, target, parentOf(path));
    }
  }
  return tree;
}

function want({ wanted }: PlannedTree, target: string, path: string): void {
  for (let up = path; isWithin(up, target) && !wanted.has(up); up = parentOf(up)) wanted.add(up);
}

/** Returns the topmost znodes of the target that are not in the source. It reads only names. */
async function extraRoots(job: Job, context: JobContext, { wanted, opaque }: PlannedTree): Promise<string[]> {
  const roots: string[] = [];
  const only = (path: string): boolean => {
    if (!wanted.has(path) && !opaque.has(path)) roots.push(path);
    return wanted.has(path);
  };
  const wants: WalkWants = { data: false, acl: false, stat: () => false, tops: [job.spec.path], only };
  for await (const _chunk of readSubtree(job, context, '/', wants)) job.signal.throwIfAborted();
  return [...new Set(roots)].sort();
}
