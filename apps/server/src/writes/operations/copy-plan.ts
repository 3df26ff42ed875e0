import { movedPath } from '@vivarium/jute';
import { permitAclCopy } from '../../auth/access/acl-hashes.ts';
import { visibilityOf } from '../../auth/access/visibility.ts';
import { apiError, noRight } from '../../base/faults.ts';
import { systemPathOf } from '../jobs/ensemble-handles.ts';
import type { JobContext } from '../jobs/job-context.ts';
import { readSubtree, STATS_ONLY, type SubtreeNode, sourceNodeOf } from '../jobs/read-subtree.ts';
import { selectedTops } from '../jobs/selection.ts';
import { SequenceCounters } from '../jobs/sequence-counters.ts';
import { currentReaderOf } from '../plans/current-node.ts';
import type { PlannerContext } from '../plans/plan-draft.ts';
import { everythingOf } from '../plans/step.ts';
import { StepChecks } from '../plans/step-checks.ts';
import { unmaskTestOf } from '../plans/unmasking.ts';
import type { WantedNode } from '../plans/wanted-node.ts';
import { placeSelection } from './copy-selection.ts';
import { planCounters } from './counter-steps.ts';
import { planDeletes } from './delete-steps.ts';
import type { NodeToDelete } from './delete-warnings.ts';
import { LikelyContainers } from './likely-containers.ts';
import { readSelection } from './read-selection.ts';
import { TargetPlanner } from './target-planner.ts';

/**
 * Plans copying a subtree with data, ACLs, sequence counters and, where the kinds are known, containers and TTLs.
 * Ephemeral nodes belong to their sessions and are skipped. A move then deletes the source, if all of it can be copied.
 * The source of a copy may be in another ensemble.
 */
export async function planCopy(planning: PlannerContext<'copyPlan' | 'copy' | 'move'>): Promise<void> {
  const { job, context, draft } = planning;
  const body = job.spec.body;
  const { path: from, target, kind = 'copy' } = body;
  const { report } = draft;
  report.names('nodes', 'kindUnknown');
  if (target === undefined) return examineSource(planning);
  report.names('create', 'skipped', 'failed');
  const checks = await StepChecks.open(job, context, target, ...(kind === 'move' ? [from] : []));
  const read = currentReaderOf(job, context);
  const sourceEnsemble = context.ensembleHandles.sourceOf(job.spec);
  const isForeign = sourceEnsemble !== context.ensembleHandles.current;
  const planner = new TargetPlanner(draft, {
    kind: 'copy',
    read,
    visibility: context.visibilityOf(job.author),
    unmasks: unmaskTestOf(job, context),
    checks,
    isExact: false,
    isForeign,
  });
  const containers = new LikelyContainers();
  const except = [systemPathOf(sourceEnsemble), ...(isForeign ? [] : [target])];
  const compared = body.selection && !body.selection.asListed ? { path: from } : body;
  const { skipped, isChecked, hasChanged } = await readSelection(job, context, compared, {
    deletes: kind === 'move',
  });
  for (const [why, path] of skipped) draft.leaveOut('kept', path, why);
  const only = (path: string): boolean => isChecked({ op: 'create', path });
  const selected = (await selectedTops(context.listings, body))?.filter(only);
  const tops =
    selected === undefined ? [from].filter(only) : await placeSelection(planning, planner, selected, target);
  const source: NodeToDelete[] = [];
  const { hides } = visibilityOf(sourceEnsemble, job.author);
  const wants = { data: hides, acl: true, except, tops, only };
  for await (const chunk of readSubtree(job, sourceEnsemble, from, wants)) {
    if (chunk.some(({ path, value }) => value.is === 'masked' || hides(path))) throw noRight('reveal');
    for (const node of chunk) {
      const { path, stat, made, acl, fault } = node;
      if (node.hasStat && hasChanged(path, stat)) throw apiError('SUBTREE_CHANGED');
      if (made.kind !== 'ephemeral')
        permitAclCopy(sourceEnsemble, context.ensembleHandles.current, job.author, path, acl.entries ?? []);
      if (!isForeign) checks.see(acl.entries);
      if (containers.see(node)) report.add('likelyContainers');
      if (fault === null && !made.isKnown) report.add('kindUnknown');
      if (kind !== 'move' || !isChecked({ op: 'delete', path })) continue;
      if (made.kind === 'ephemeral') throw apiError('MOVE_EPHEMERAL', { about: path });
      source.push({ path, stat, made });
    }
    const aliasOf = isForeign ? null : context.aliasOf;
    await planner.add(chunk.map((node) => copyOf(node, movedPath(node.path, from, target), aliasOf)));
    report.add('nodes', chunk.length);
    job.advance(chunk.length);
  }
  await planner.finish();
  if (kind !== 'move') return;
  if (report.counted('failed') > 0) return;
  for (const at of await job.withRetry(() => context.quotaPathsIn(from)))
    if (source.some(({ path }) => path === at)) draft.leaveOut('quotasLeft', at, null);
  // A child that came and went has advanced the sequence counter beyond that of the copy.
  await planDeletes(planning, checks, [source.reverse()], everythingOf);
  report.add('delete', source.length);
}

function copyOf(node: SubtreeNode, path: string, aliasOf: JobContext['aliasOf'] | null): WantedNode {
  const { value, acl, stat, made } = node;
  const isEphemeral = made.kind === 'ephemeral';
  const { hasChildren, counter } = sourceNodeOf(node);
  return {
    path,
    hasChildren,
    counter,
    from: node.path,
    data: value.is === 'known' ? value.data : null,
    acl: acl.entries,
    kind: made.kind,
    ttlMs: made.ttlMs,
    kindKnown: made.isKnown,
    // The root of the target always exists, and keeps its own data and ACL.
    isImplied: path === '/',
    isHidden: !isEphemeral && (value.is !== 'known' || acl.is !== 'known'),
    ...(isEphemeral && aliasOf !== null ? { owner: aliasOf(stat.ephemeralOwner) } : {}),
  };
}

/** Finds what a copy to any target would not keep: unknown kinds, and sequence counters that are too high. */
async function examineSource({ job, context, draft }: PlannerContext): Promise<void> {
  const counters = new SequenceCounters();
  for await (const chunk of readSubtree(job, context, job.spec.path, STATS_ONLY)) {
    for (const node of chunk.filter(({ fault }) => fault === null)) {
      if (!node.made.isKnown) draft.report.add('kindUnknown');
      counters.see(sourceNodeOf(node), node.made.kind !== 'ephemeral');
    }
    draft.report.add('nodes', chunk.length);
    job.advance(chunk.length);
  }
  planCounters(draft, await counters.planned());
}
