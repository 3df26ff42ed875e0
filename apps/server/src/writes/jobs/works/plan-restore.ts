import { createHash } from 'node:crypto';
import { RESTORE_LISTED, type RestoreBody, type RestorePlan, type RestoreStep } from '@vivarium/contract';
import { hex64 } from '@vivarium/jute';
import type { PastTree } from '@vivarium/observe';
import { inParallel } from '../../../base/in-parallel.ts';
import type { Hides } from '../../../tree/masked-tree.ts';
import { kindIn } from '../../../tree/node-kind.ts';
import type { Replica } from '../../../tree/replica.ts';
import { orRefusal } from '../../../tree/tree-reader.ts';
import type { Job } from '../job.ts';
import { catchUp, type Sources, upToDate } from '../read-subtree.ts';
import { counterPlan, SequenceCounters } from '../sequence-counters.ts';
import { compare, type Found, findLive } from './compare-nodes.ts';
import { type PastNode, pastNodes } from './past-nodes.ts';
import type { Tools } from './tools.ts';

const IN_FLIGHT = 32;

/** Reads a znode of the current tree; null if it is missing, `NOAUTH` if the server refuses it. */
type Present = (path: string) => Promise<Omit<Found, 'isMasked'> | 'NOAUTH' | null>;

/** Returns the reader of the current tree: from the replica, which must be up to date, or else from the ensemble. */
export function presentOf(replica: Replica | null, ensemble: Pick<Tools, 'tree' | 'kindOf'>): Present {
  if (replica !== null) return (path) => findInReplica(replica, path);
  return async (path) => {
    const found = await orRefusal(() => findLive(ensemble, path));
    return found === 'NONODE' ? null : found;
  };
}

/**
 * Compares a past znode (with `isWhole`, its whole subtree) with the current tree, and lists what a
 * restore would write.
 *
 * @throws NONODE if the znode did not exist at that past moment
 */
export async function planRestore(
  past: PastTree,
  now: Present,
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
    const present = await inParallel(chunk, IN_FLIGHT, (node) => now(node.path));
    for (const [at, node] of chunk.entries()) {
      const read = present[at] ?? null;
      const found = read === null || read === 'NOAUTH' ? null : { ...read, isMasked: hides(node.path) };
      const step = read === 'NOAUTH' ? 'hidden' : stepOf(node, found);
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
  const plan = {
    at: past.origin?.moment ?? hex64(past.zxid),
    ...counts,
    bytes,
    digest: digest.digest('hex'),
    list,
  };
  const shortfalls = await counters.planned((parent) =>
    now(parent).then((read) => (read === 'NOAUTH' ? null : read)),
  );
  return shortfalls.length === 0 ? plan : { ...plan, counters: counterPlan(shortfalls) };
}

/** Plans the restore that a job's request describes. */
export async function planOfJob(
  job: Job,
  tools: Sources & Pick<Tools, 'hides'>,
  past: PastTree,
): Promise<RestorePlan> {
  const { path, below } = job.spec.body as RestoreBody;
  const replica = await upToDate(job, tools, '/');
  await catchUp(job, tools);
  const read = presentOf(replica, tools);
  const now: Present = (each) => job.patiently(() => read(each));
  return planRestore(past, now, path, below, (each) => tools.hides(job.author, each));
}

function stepOf(node: PastNode, now: Found | null): RestoreStep {
  if (node.isHidden) return 'hidden';
  const { difference } = compare(node.path, node, now, true);
  if (difference === 'conflict') return 'kept';
  return difference === 'skipped' ? 'ephemeral' : difference;
}

/** Reads the replica itself, because a `TreeReader` would mask the digest ids that the plan compares. */
async function findInReplica(now: Replica, path: string): ReturnType<Present> {
  const node = await orRefusal(() => now.node(path));
  if (typeof node === 'string') return null;
  const { data = null, stat } = node;
  const acl = now.acl(path)?.map(({ scheme, id, perms }) => ({ scheme, id, perms })) ?? null;
  return { data, stat, made: kindIn(now, path, stat), acl, isUnfinished: false };
}
