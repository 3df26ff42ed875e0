import { createHash, type Hash } from 'node:crypto';
import { hex64 } from '@vivarium/jute';
import { apiError } from '../../base/faults.ts';
import { readSubtree, STATS_ONLY, type SubtreeNode, sizeOf, sourceNodeOf } from '../jobs/read-subtree.ts';
import { isTooFar, SequenceCounters } from '../jobs/sequence-counters.ts';
import type { PlannerContext } from '../plans/plan-draft.ts';
import { contentOf } from '../plans/step.ts';
import { StepChecks } from '../plans/step-checks.ts';
import { planDeletes } from './delete-steps.ts';
import type { NodeToDelete } from './delete-warnings.ts';
import { LikelyContainers } from './likely-containers.ts';

/** Plans deleting a subtree, children first. Nothing is deleted if any of its znodes has changed since. */
export async function planDelete(planning: PlannerContext<'deletePlan' | 'delete'>): Promise<void> {
  const { job, context, draft } = planning;
  const { report } = draft;
  report.names('persistent', 'ephemeral', 'owners', 'bytes', 'hidden');
  const digest = createHash('sha256');
  const owners = new Set<bigint>();
  const nodes: NodeToDelete[] = [];
  const counters = new SequenceCounters();
  const containers = new LikelyContainers();
  for await (const chunk of readSubtree(job, context, job.spec.path, { ...STATS_ONLY, aclFirst: true })) {
    for (const node of chunk) {
      const { kind } = node.made;
      report.add(kind);
      report.add('bytes', node.stat.dataLength);
      if (node.fault !== null) report.add('hidden');
      else if (!node.made.isKnown) report.add('kindUnknown');
      if (containers.see(node)) report.add('likelyContainers');
      if (kind === 'ephemeral') owners.add(node.stat.ephemeralOwner);
      else counters.see(sourceNodeOf(node), true);
      const detail = kind === 'ephemeral' ? context.aliasOf(node.stat.ephemeralOwner) : node.fault;
      report.item(kind, node.path, { detail, bytes: sizeOf(node) });
      digestNode(digest, node);
      const { path, made, storedAcl } = node;
      nodes.push({ path, stat: node.hasStat ? node.stat : null, made, storedAcl });
    }
    job.advance(chunk.length);
  }
  report.add('owners', owners.size);
  const lostCounters = (await counters.planned()).filter(isTooFar).length;
  if (lostCounters > 0) report.add('countersLost', lostCounters);
  const watches = await context.watchesOn(nodes.map(({ path }) => path));
  if (watches !== null) report.add('watches', watches);
  const actualDigest = digest.digest('hex');
  // A preview of an earlier release stored no steps, only this digest.
  if (job.spec.kind !== 'delete') job.digest(actualDigest);
  else if (actualDigest !== job.spec.body.digest) throw apiError('SUBTREE_CHANGED');
  const checks = await StepChecks.open(job, context, job.spec.path);
  const { isUnseen = false } = job.spec.body;
  await planDeletes(planning, checks, [nodes.reverse()], (stat) =>
    isUnseen ? { czxid: stat.czxid } : { numChildren: stat.numChildren, ...contentOf(stat) },
  );
}

function digestNode(digest: Hash, { path, stat, fault }: SubtreeNode): void {
  // The replica knows the stat of an unreadable znode, but a server may refuse it. Both must give the same digest.
  const [czxid, mzxid] = fault === null ? [hex64(stat.czxid), hex64(stat.mzxid)] : ['', ''];
  digest.update(`${path}\0${czxid}\0${mzxid}\0`);
}
