import { createHash, type Hash } from 'node:crypto';
import { type DeleteTreeBody, UNDO_BYTES_MAX } from '@vivarium/contract';
import { asFaultError, refuse } from '../../../base/faults.ts';
import { sha256 } from '../../../storage/audit/audit-log.ts';
import { statViewOf } from '../../../tree/stat-view.ts';
import { type Inverse, traitsOf } from '../../guard/inverse.ts';
import type { UndoLedger } from '../../guard/undo-ledger.ts';
import { isMasked } from '../../znodes/znode-writer.ts';
import type { Job } from '../job.ts';
import { type JobWrite, WRITES_AT_ONCE, writeAll } from '../job-writes.ts';
import { readSubtree, type Sources, STATS_ONLY, sizeOf, sourceNodeOf, type Walked } from '../read-subtree.ts';
import { isTooFar, SequenceCounters } from '../sequence-counters.ts';
import type { Tools } from './tools.ts';

/**
 * Counts what deleting the subtree would remove. Also computes a digest of the subtree, so that the delete job can
 * detect whether the subtree has changed since this count.
 */
export async function deletePlan(job: Job, tools: Tools): Promise<void> {
  job.names('persistent', 'ephemeral', 'owners', 'bytes', 'hidden');
  const digest = createHash('sha256');
  const owners = new Set<bigint>();
  const paths: string[] = [];
  const counters = new SequenceCounters();
  for await (const chunk of readSubtree(job, tools, job.spec.path, STATS_ONLY)) {
    for (const node of chunk) {
      const { kind } = node.made;
      job.add(kind);
      job.add('bytes', node.stat.dataLength);
      if (node.fault !== null) job.add('hidden');
      else if (!node.made.isKnown) job.add('kindUnknown');
      if (kind === 'ephemeral') owners.add(node.stat.ephemeralOwner);
      else counters.see(sourceNodeOf(node), true);
      const detail = kind === 'ephemeral' ? tools.aliasOf(node.stat.ephemeralOwner) : node.fault;
      job.item(kind, node.path, { detail, bytes: sizeOf(node) });
      digestNode(digest, node);
      paths.push(node.path);
    }
    job.advance(chunk.length);
  }
  job.add('owners', owners.size);
  job.add('undoable', job.counted('bytes') <= UNDO_BYTES_MAX && job.counted('hidden') === 0 ? 1 : 0);
  const lost = (await counters.planned()).filter(isTooFar).length;
  if (lost > 0) job.add('countersLost', lost);
  const watches = await tools.watchesOn(paths);
  if (watches !== null) job.add('watches', watches);
  job.expect(paths.length);
  job.digest(digest.digest('hex'));
}

/** Returns a digest that changes with every write to the subtree; an empty string if the subtree does not exist. */
export async function digestOfTree(job: Job, sources: Sources, path: string): Promise<string> {
  const digest = createHash('sha256');
  try {
    for await (const chunk of readSubtree(job, sources, path, STATS_ONLY))
      for (const node of chunk) digestNode(digest, node);
  } catch (error) {
    if (asFaultError(error).fault.code === 'NONODE') return '';
    throw error;
  }
  return digest.digest('hex');
}

/** Deletes the planned nodes, children first. A node whose data changed after the job read it is not deleted. */
export async function deleteTree(job: Job, tools: Tools): Promise<void> {
  const body = job.spec.body as DeleteTreeBody;
  job.names('deleted', 'gone', 'failed');
  const nodes: Walked[] = [];
  const digest = createHash('sha256');
  let bytes = 0;
  for await (const chunk of readSubtree(job, tools, job.spec.path, { data: true, acl: true })) {
    for (const node of chunk) {
      digestNode(digest, node);
      bytes += node.stat.dataLength;
      // Data beyond the undo size limit cannot be stored for an undo, so do not keep it in memory.
      nodes.push(bytes > UNDO_BYTES_MAX ? { ...node, data: undefined } : node);
    }
  }
  if (digest.digest('hex') !== body.digest) throw refuse('SUBTREE_CHANGED');
  job.expect(nodes.length);
  const ledger = await tools.undo.begin(job.id, bytes <= UNDO_BYTES_MAX);
  try {
    for (let end = nodes.length; end > 0; end -= WRITES_AT_ONCE) {
      const batch = nodes.slice(Math.max(0, end - WRITES_AT_ONCE), end).reverse();
      await deleteAll(job, tools, batch, ledger);
    }
  } finally {
    // Offer an undo even if the job was cancelled, so that the nodes deleted so far can be restored.
    job.offer(await ledger.close());
  }
}

/**
 * Deletes nodes in the given order, and stores an undo step that recreates each one.
 * @param countOf names the count for a delete that the server refuses
 */
export async function deleteAll(
  job: Job,
  tools: Tools,
  all: readonly Walked[],
  ledger: UndoLedger,
  countOf: (code: string) => string = () => 'failed',
): Promise<void> {
  // Without its version, a znode cannot be deleted conditionally.
  for (const { path } of all.filter(({ hasStat }) => !hasStat)) {
    job.add('failed');
    job.item('failed', path, { detail: 'NOAUTH' });
  }
  const nodes = all.filter(({ hasStat }) => hasStat);
  const planned = nodes.map((node): JobWrite<true> => {
    const { path, stat, data } = node;
    const hash = data === undefined ? null : sha256(data ?? '');
    return {
      intent: { op: 'delete', path, expectsVersion: stat.version, oldSha256: hash, newSha256: null },
      write: async (client) => {
        await client.delete(path, { version: stat.version });
        return true;
      },
      back: () => inverseOf(node),
      checkOutcome: async (client) => {
        const now = await client.exists(path);
        return now?.czxid === stat.czxid ? null : { value: true };
      },
    };
  });
  const results = await writeAll(job, tools, ledger, planned);
  for (const [at, node] of nodes.entries()) {
    const result = results[at];
    if (result === undefined) continue;
    if ('value' in result) {
      job.add('deleted');
      const back = inverseOf(node);
      if (back !== null) ledger.did(back);
    } else if (result.code === 'NONODE') job.add('gone');
    else {
      job.add(countOf(result.code));
      job.item(countOf(result.code), node.path, { detail: result.code });
    }
  }
  job.advance(all.length);
}

/**
 * Returns the undo step that recreates a deleted node. Returns null if the node was ephemeral, or if its ACL or data
 * could not be read.
 */
export function inverseOf({ path, stat, made, data, acl }: Walked): Inverse | null {
  const { kind, ttlMs } = made;
  if (kind === 'ephemeral' || data === undefined || acl === undefined || isMasked(acl)) return null;
  return { op: 'create', path, data: base64(data), acl: [...acl], kind, ttlMs, ...traitsOf(stat, made) };
}

export function base64(data: Uint8Array | null): string | null {
  return data === null ? null : Buffer.from(data).toString('base64');
}

function digestNode(digest: Hash, { path, stat, fault }: Walked): void {
  // The replica knows the stat of an unreadable znode, but a server may refuse it. Both must give the same digest.
  const { czxid, mzxid } = fault === null ? statViewOf(stat) : { czxid: '', mzxid: '' };
  digest.update(`${path}\0${czxid}\0${mzxid}\0`);
}
