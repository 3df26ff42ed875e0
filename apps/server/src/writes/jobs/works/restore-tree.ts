import type { RestoreBody } from '@vivarium/contract';
import { refuse } from '../../../base/faults.ts';
import { inParallel } from '../../../base/in-parallel.ts';
import type { Job } from '../job.ts';
import { WRITES_AT_ONCE } from '../job-writes.ts';
import { catchUp } from '../read-subtree.ts';
import { TreeMaker } from '../tree-maker.ts';
import { compareWithNow, isNews } from './compare-nodes.ts';
import { type PastNode, pastNodes } from './past-nodes.ts';
import { planOfJob } from './plan-restore.ts';
import type { Tools } from './tools.ts';
import { createMissing, writeOver } from './write-compared.ts';

const IN_FLIGHT = 32;

/**
 * Restores znodes to their state at an earlier time. Skips ephemeral nodes, and does not delete znodes that were
 * created after that time. A resumed job counts the znodes that it has already restored as unchanged (`same`).
 */
export async function restoreTree(job: Job, tools: Tools): Promise<void> {
  const { path, at, below, digest } = job.spec.body as RestoreBody;
  job.names('created', 'changed', 'same', 'kept', 'skipped', 'failed');
  const past = await tools.pastAt(at);
  // Check that the znodes have not changed since the restore was planned. A resumed job skips this check, because it
  // has already changed some of them itself.
  if (!tools.undo.has(job.id) && (await planOfJob(job, tools, past)).digest !== digest)
    throw refuse('SUBTREE_CHANGED');
  await catchUp(job, tools);
  const ledger = await tools.undo.begin(job.id);
  const maker = new TreeMaker(job, tools, ledger);
  try {
    for await (const chunk of pastNodes(past, path, below, job.signal)) {
      for (let from = 0; from < chunk.length; from += WRITES_AT_ONCE) {
        const nodes = readableOf(job, chunk.slice(from, from + WRITES_AT_ONCE));
        const all = await inParallel(nodes, IN_FLIGHT, (node) =>
          compareWithNow(job, tools, node.path, node, true, ledger),
        );
        const compared = all.filter(isNews);
        await createMissing(job, all, maker, ledger);
        await writeOver(job, tools, compared, true, maker, ledger);
        for (const { difference } of compared)
          if (difference === 'same' || difference === 'skipped') job.add(difference);
        job.advance(compared.length);
      }
    }
    job.expect(job.view.done);
    await maker.finish();
  } finally {
    maker.close();
    job.offer(await ledger.close());
  }
}

/** Returns the nodes whose content may be read. The other nodes are reported as failed in the job's result. */
function readableOf(job: Job, nodes: readonly PastNode[]): PastNode[] {
  return nodes.filter(({ path, isHidden, isImplied }) => {
    if (isHidden && !isImplied) {
      job.add('failed');
      job.item('failed', path, { detail: 'NOAUTH' });
    }
    return !isHidden;
  });
}
