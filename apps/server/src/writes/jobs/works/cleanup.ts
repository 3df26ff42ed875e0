import { setTimeout as delay } from 'node:timers/promises';
import { CLEANUP_RATE, type CleanupBody } from '@vivarium/contract';
import { inParallel } from '../../../base/in-parallel.ts';
import { UNDO_FILE_BYTES_MAX } from '../../guard/undo-store.ts';
import type { Job } from '../job.ts';
import { WRITES_AT_ONCE } from '../job-writes.ts';
import { catchUp, readNode, type Walked } from '../read-subtree.ts';
import { hasSameContent, isSame, type Planned, readPlanned } from './cleanup-file.ts';
import { deleteAll, inverseOf } from './delete-tree.ts';
import type { Tools } from './tools.ts';

/** Allowance for the header of the undo file, bytes. */
const HEADER_BYTES = 1_024;

/** Deletes the znodes of a preview at a limited rate, each only if it has not changed since. */
export async function cleanup(job: Job, tools: Tools): Promise<void> {
  const { plan, perSecond = CLEANUP_RATE } = job.spec.body as CleanupBody;
  job.names('deleted', 'changedSince', 'gone', 'failed');
  const planned = await readPlanned(tools.jobs, plan);
  const isUndoable = new Map(tools.jobs.view(plan).counts).get('undoable') === 1;
  job.expect(planned.length);
  const ledger = await tools.undo.begin(job.id, isUndoable);
  const size = Math.min(WRITES_AT_ONCE, Math.ceil(perSecond / 10));
  let undoBytes = HEADER_BYTES;
  let dueMs = 0;
  try {
    for await (const batch of batches(job, tools, planned, size)) {
      // Wait before the check, so that the delete follows it at once.
      await delay(Math.max(0, dueMs - performance.now()), undefined, { signal: job.signal });
      dueMs = performance.now() + (batch.length * 1_000) / perSecond;
      const nodes = await unchanged(job, tools, batch);
      for (const node of nodes) undoBytes += Buffer.byteLength(JSON.stringify(inverseOf(node))) + 1;
      // The preview does not read ACLs. If they are long, stop here instead of losing the undo that it promised.
      if (isUndoable && undoBytes > UNDO_FILE_BYTES_MAX) {
        job.add('undoFull', planned.length - job.view.done);
        return;
      }
      // The server refuses atomically if a znode gets a child or new data between the check and the delete.
      await deleteAll(job, tools, nodes, ledger, (code) =>
        code === 'NOTEMPTY' || code === 'BADVERSION' ? 'changedSince' : 'failed',
      );
    }
  } finally {
    job.offer(await ledger.close());
  }
}

/** Splits a plan into batches. Leaves out a whole selected subtree if any of its znodes has changed. */
async function* batches(
  job: Job,
  tools: Tools,
  planned: readonly Planned[],
  size: number,
): AsyncGenerator<Planned[]> {
  let batch: Planned[] = [];
  for (let at = 0; at < planned.length; ) {
    const group = planned.slice(at, at + (planned[at]?.subtree ?? 1));
    at += group.length;
    if (group.length > 1 && !(await isIntact(job, tools, group))) {
      for (const { path } of group) skip(job, 'changedSince', path);
      continue;
    }
    for (const each of group) {
      if (batch.push(each) < size) continue;
      yield batch;
      batch = [];
    }
  }
  if (batch.length > 0) yield batch;
}

async function isIntact(job: Job, tools: Tools, group: readonly Planned[]): Promise<boolean> {
  await catchUp(job, tools);
  const same = await inParallel(group, WRITES_AT_ONCE, async (each) => {
    const stat = await job.patiently(() => tools.tree.stat(each.path));
    return typeof stat !== 'string' && isSame(each, stat);
  });
  return !same.includes(false);
}

/** Reads a batch from the ensemble, and returns the znodes that may be deleted. Counts and lists the others. */
async function unchanged(job: Job, tools: Tools, batch: readonly Planned[]): Promise<Walked[]> {
  await catchUp(job, tools);
  const read = await Promise.all(
    batch.map(({ path }) => job.patiently(() => readNode(tools, path, { data: true, acl: true }))),
  );
  return batch.flatMap((before, at) => {
    const node = read[at]?.node;
    // This job has itself deleted the children of a znode that had any.
    const isAsPlanned = before.numChildren === 0 ? isSame : hasSameContent;
    if (node === undefined) skip(job, 'gone', before.path);
    else if (node.fault !== null) skip(job, 'failed', before.path, node.fault);
    else if (!isAsPlanned(before, node.stat)) skip(job, 'changedSince', before.path);
    else return [node];
    return [];
  });
}

function skip(job: Job, why: string, path: string, detail: string | null = null): void {
  job.add(why);
  job.item(why, path, { detail });
  job.advance(1);
}
