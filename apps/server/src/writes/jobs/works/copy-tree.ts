import { type CopyTreeBody, UNDO_BYTES_MAX } from '@vivarium/contract';
import { movedPath } from '@vivarium/jute';
import { refuse } from '../../../base/faults.ts';
import { unlessMissing } from '../../../tree/tree-reader.ts';
import type { UndoLedger } from '../../guard/undo-ledger.ts';
import { isMasked } from '../../znodes/znode-writer.ts';
import type { Job } from '../job.ts';
import { WRITES_AT_ONCE } from '../job-writes.ts';
import { readSubtree, STATS_ONLY, sourceNodeOf, type Walked } from '../read-subtree.ts';
import { reportPlanned, SequenceCounters } from '../sequence-counters.ts';
import { TreeMaker } from '../tree-maker.ts';
import { acceptsPath } from './accepts-path.ts';
import type { NewNode } from './create-write.ts';
import { deleteAll } from './delete-tree.ts';
import type { Tools } from './tools.ts';

/** Finds what a copy or move would not keep: unknown kinds, and sequence counters that are too high. */
export async function copyPlan(job: Job, tools: Tools): Promise<void> {
  job.names('nodes', 'kindUnknown');
  const counters = new SequenceCounters();
  for await (const chunk of readSubtree(job, tools, job.spec.path, STATS_ONLY)) {
    for (const node of chunk.filter(({ fault }) => fault === null)) {
      if (!node.made.isKnown) job.add('kindUnknown');
      counters.see(sourceNodeOf(node), node.made.kind !== 'ephemeral');
    }
    job.add('nodes', chunk.length);
    job.advance(chunk.length);
  }
  reportPlanned(job, await counters.planned());
  job.expect(job.view.done);
}

/**
 * Copies a subtree with data, ACLs, sequence counters and, where the kinds are known, containers and TTLs. Ephemeral
 * nodes belong to their sessions and are skipped.
 */
export async function copyTree(job: Job, tools: Tools): Promise<void> {
  job.names('copied', 'same', 'skipped', 'failed');
  const ledger = await tools.undo.begin(job.id);
  const maker = new TreeMaker(job, tools, ledger);
  try {
    for await (const chunk of readSubtree(job, tools, job.spec.path, { data: true, acl: true })) {
      await copyAll(job, tools, chunk, maker, ledger);
    }
    await maker.finish();
  } finally {
    maker.close();
    job.offer(await ledger.close());
  }
}

/** Copies the whole subtree and then deletes the source. A node whose data changed meanwhile is not deleted. */
export async function moveTree(job: Job, tools: Tools): Promise<void> {
  job.names('copied', 'same', 'skipped', 'deleted', 'gone', 'failed');
  const isMoved = async () => unlessMissing(await tools.tree.stat(job.spec.path)) === null;
  if (tools.undo.has(job.id) && (await job.patiently(isMoved))) {
    // The source is gone, so an earlier run finished the move but was killed before it could mark the job as done.
    job.offer(await tools.undo.offerOf(job.id));
    return;
  }
  const nodes: Walked[] = [];
  let bytes = 0;
  for await (const chunk of readSubtree(job, tools, job.spec.path, { data: true, acl: true })) {
    bytes += chunk.reduce((sum, { stat }) => sum + stat.dataLength, 0);
    if (chunk.some(({ made }) => made.kind === 'ephemeral')) throw refuse('EPHEMERALS_INSIDE');
    nodes.push(...chunk);
  }
  job.expect(2 * nodes.length);
  const ledger = await tools.undo.begin(job.id, bytes <= UNDO_BYTES_MAX);
  const maker = new TreeMaker(job, tools, ledger);
  try {
    for (let at = 0; at < nodes.length; at += WRITES_AT_ONCE) {
      await copyAll(job, tools, nodes.slice(at, at + WRITES_AT_ONCE), maker, ledger);
    }
    await maker.finish();
    // If any node failed to copy, delete nothing. The source and the copy both remain, and the page reports that.
    if (job.counted('failed') > 0) return;
    for (let end = nodes.length; end > 0; end -= WRITES_AT_ONCE) {
      const batch = nodes.slice(Math.max(0, end - WRITES_AT_ONCE), end).reverse();
      await deleteAll(job, tools, batch, ledger);
    }
  } finally {
    maker.close();
    job.offer(await ledger.close());
  }
}

async function copyAll(
  job: Job,
  tools: Tools,
  nodes: readonly Walked[],
  maker: TreeMaker,
  ledger: UndoLedger,
): Promise<void> {
  const { path: from } = job.spec;
  const { target } = job.spec.body as CopyTreeBody;
  // The author may lose the right `reveal`, or a mask may be added, while the job runs.
  if (nodes.some(({ path }) => tools.hides(job.author, path))) throw refuse('NO_RIGHT', { about: 'reveal' });
  const copies: NewNode[] = [];
  for (const node of nodes) {
    const { data, acl, path, stat } = node;
    const { kind, ttlMs } = node.made;
    const copy = { ...sourceNodeOf(node), path: movedPath(path, from, target) };
    if (kind === 'ephemeral') {
      maker.counters.see(copy, false);
      job.add('skipped');
      job.item('skipped', path, { detail: tools.aliasOf(stat.ephemeralOwner) });
    } else if (data === undefined || acl === undefined || isMasked(acl)) {
      job.add('failed');
      job.item('failed', path, { detail: 'NOAUTH' });
    } else if (acceptsPath(job, copy.path, path)) copies.push({ ...copy, data, acl, ttlMs });
  }
  const results = await maker.make(copies);
  for (const [at, { path }] of copies.entries()) {
    const result = results[at];
    if (result === undefined) continue;
    if ('code' in result) {
      job.add('failed');
      job.item('failed', path, { detail: result.code });
    } else if (result.value === null) job.add('same');
    else {
      job.add('copied');
      ledger.did({ op: 'delete', path, version: 0, czxid: result.value });
    }
  }
  job.advance(nodes.length);
}
