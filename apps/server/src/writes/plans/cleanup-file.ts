import { join } from 'node:path';
import Type from 'typebox';
import { apiError } from '../../base/faults.ts';
import { JsonLines } from '../../storage/files/json-lines.ts';
import { countsOf } from '../jobs/job-counts.ts';
import type { JobRunner } from '../jobs/job-runner.ts';
import type { DeleteStep } from './step.ts';

/** A line of `planned.jsonl`, in which earlier releases stored the preview of a clean-up. */
const planned = Type.Object({
  path: Type.String(),
  czxid: Type.Number(),
  mzxid: Type.Number(),
  pzxid: Type.Number(),
  cversion: Type.Number(),
  aversion: Type.Number(),
  numChildren: Type.Number(),
  subtree: Type.Optional(Type.Integer()),
});

/** Returns the steps of such a preview. @throws PLAN_NOT_READY, also if the file is incomplete */
export async function releasedCleanupSteps(jobs: JobRunner, id: string): Promise<DeleteStep[]> {
  const { kind, state, counts } = jobs.view(id);
  const format = { header: 'vivarium-cleanup', version: 1, schema: planned, isCounted: true };
  const file = new JsonLines(join(jobs.folder(id), 'planned.jsonl'), format);
  const all = kind === 'cleanupPlan' && state === 'done' ? await file.read() : null;
  if (all === null || all.length !== countsOf({ counts }).get('delete')) throw apiError('PLAN_NOT_READY');
  return all.map(({ path, czxid, mzxid, pzxid, cversion, aversion, numChildren, subtree }) => ({
    op: 'delete',
    path,
    expects: { czxid, mzxid, pzxid, cversion, aversion, numChildren },
    ...(subtree === undefined ? {} : { subtree }),
  }));
}
