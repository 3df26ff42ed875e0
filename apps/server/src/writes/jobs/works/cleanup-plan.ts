import { COUNTER_STEPS_MAX, UNDO_BYTES_MAX } from '@vivarium/contract';
import { sequenceCounterOf } from '../../../tree/line-name.ts';
import { UNDO_FILE_BYTES_MAX } from '../../guard/undo-store.ts';
import type { Job } from '../job.ts';
import { chooseCleanup, type Found } from './cleanup-choice.ts';
import { type Planned, plannedOf, writePlanned } from './cleanup-file.ts';
import type { Tools } from './tools.ts';

/** Estimated size of an undo step without its path and data, bytes. It allows for two or three ACL entries. */
const STEP_BYTES = 300;

/** Stores the state of the znodes that a clean-up will delete, for the check at their turn. */
export async function cleanupPlan(job: Job, tools: Tools): Promise<void> {
  job.names('delete', 'withData', 'ephemeral', 'bytes');
  const { groups, kept } = await chooseCleanup(job, tools);
  const planned = tally(job, groups);
  for (const [why, path] of kept) job.item(why, path);
  await writePlanned(tools.jobs, job.id, planned);
  job.expect(job.view.done);
}

/** Counts and lists the znodes to delete. Each group is one subtree, descendants first. */
function tally(job: Job, groups: readonly (readonly Found[])[]): Planned[] {
  const planned: Planned[] = [];
  let undoBytes = 0;
  for (const group of groups) {
    for (const [at, { path, stat, made }] of group.entries()) {
      const subtree = at === 0 && group.length > 1 ? { subtree: group.length } : {};
      planned.push({ ...plannedOf(path, stat), ...subtree });
      job.add('delete');
      job.add('bytes', stat.dataLength);
      if (stat.dataLength > 0) job.add('withData');
      if (made.kind === 'ephemeral') job.add('ephemeral');
      if (!made.isKnown) job.add('kindUnknown');
      if (sequenceCounterOf(stat) > COUNTER_STEPS_MAX) job.add('countersLost');
      job.item('delete', path, { bytes: stat.dataLength });
      undoBytes += STEP_BYTES + Buffer.byteLength(path) + Math.ceil((stat.dataLength * 4) / 3);
    }
  }
  job.add('undoable', job.counted('bytes') <= UNDO_BYTES_MAX && undoBytes <= UNDO_FILE_BYTES_MAX ? 1 : 0);
  return planned;
}
