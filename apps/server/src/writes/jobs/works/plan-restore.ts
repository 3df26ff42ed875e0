import { createHash } from 'node:crypto';
import { RESTORE_LISTED, type RestorePlan, type RestoreStep } from '@vivarium/contract';
import { hex64 } from '@vivarium/jute';
import type { PastTree } from '@vivarium/observe';
import type { Hides } from '../../../tree/masked-tree.ts';
import { kindIn } from '../../../tree/node-kind.ts';
import type { Replica } from '../../../tree/replica.ts';
import { orRefusal } from '../../../tree/tree-reader.ts';
import { counterPlan, SequenceCounters } from '../sequence-counters.ts';
import { compare, type Found } from './compare-nodes.ts';
import { type PastNode, pastNodes } from './past-nodes.ts';

/**
 * Compares a past znode (with `isWhole`, its whole subtree) with the current tree in the replica, and lists what a
 * restore would write.
 *
 * @throws NONODE if the znode did not exist at that past moment
 */
export async function planRestore(
  past: PastTree,
  now: Replica,
  path: string,
  isWhole: boolean,
  hides: Hides,
): Promise<RestorePlan> {
  const counts = { create: 0, change: 0, same: 0, kept: 0, ephemeral: 0, hidden: 0 };
  const list: RestorePlan['list'] = [];
  const digest = createHash('sha256');
  const counters = new SequenceCounters();
  let bytes = 0;
  for await (const chunk of pastNodes(past, path, isWhole)) {
    for (const node of chunk) {
      const found = await find(now, node.path, hides);
      const step = stepOf(node, found);
      if (step !== 'hidden') counters.see(node, step === 'create');
      // Ancestors of `path` (`isImplied`) are restored only if they no longer exist.
      if (node.isImplied && step !== 'create') continue;
      const { czxid, mzxid, aversion } = found?.stat ?? { czxid: 0, mzxid: 0, aversion: 0 };
      digest.update(`${node.path}\0${czxid}\0${mzxid}\0${aversion}\0`);
      counts[step] += 1;
      if (step === 'create' || step === 'change') bytes += node.data?.length ?? 0;
      if (step !== 'same' && list.length < RESTORE_LISTED) list.push({ path: node.path, step });
    }
  }
  const plan = { at: hex64(past.zxid), ...counts, bytes, digest: digest.digest('hex'), list };
  const shortfalls = await counters.planned((parent) => find(now, parent, hides));
  return shortfalls.length === 0 ? plan : { ...plan, counters: counterPlan(shortfalls) };
}

function stepOf(node: PastNode, now: Found | null): RestoreStep {
  if (node.isHidden) return 'hidden';
  const { difference } = compare(node.path, node, now, true);
  if (difference === 'conflict') return 'kept';
  return difference === 'skipped' ? 'ephemeral' : difference;
}

/** Reads the replica itself, because a `TreeReader` would mask the digest ids that the plan compares. */
async function find(now: Replica, path: string, hides: Hides): Promise<Found | null> {
  const node = await orRefusal(() => now.node(path));
  if (typeof node === 'string') return null;
  const { data = null, stat } = node;
  const acl = now.acl(path)?.map(({ scheme, id, perms }) => ({ scheme, id, perms })) ?? null;
  return { data, stat, made: kindIn(now, path, stat), acl, isUnfinished: false, isMasked: hides(path) };
}
