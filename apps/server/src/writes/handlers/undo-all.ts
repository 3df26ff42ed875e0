import type { JobKind } from '@vivarium/contract';
import { isWithin, movedPath, parentOrNull } from '@vivarium/jute';
import type { AuditLog } from '../../storage/audit/audit-log.ts';
import { executePlan, type SparedPaths } from '../execution/execute-plan.ts';
import type { Job } from '../jobs/job.ts';
import type { JobContext } from '../jobs/job-context.ts';
import { auditedMove } from '../jobs/moves.ts';
import { parentsIn, stepOf } from '../operations/undo-plan.ts';
import type { JobSteps } from '../plans/plan-of-job.ts';
import type { WriteStep } from '../plans/step.ts';
import { storedParents } from '../undo/emptied-ancestors.ts';
import { permitUndo } from '../undo/permit-undo.ts';
import { rebaseSteps } from '../undo/rebase.ts';

/** Kinds of jobs that move nothing. */
const ADDING: readonly JobKind[] = ['copy', 'import', 'restore'];

/** Carries out an undo, and keeps the steps that were left in its record, so that it can be repeated for them. */
export async function undoAll(job: Job<'undo'>, context: JobContext, steps: JobSteps): Promise<void> {
  const { id } = job.spec.body;
  const record = await context.undo.readRecord(id);
  const { current: here } = context.ensembleHandles;
  permitUndo(here, record.steps, job.author);
  if (record.lost > 0) {
    job.add('undoLost', record.lost);
    job.endsPartly();
  }
  // A lost step may be the one that brings back the source of a move.
  const sparesAll = record.lost > 0 && !ADDING.some((kind) => kind === context.jobs.spec(id)?.kind);
  const spared = async (unrestored: readonly string[]): Promise<SparedPaths> =>
    sparesAll ? 'all' : copiesOf(unrestored, id, here.audit);
  const all = record.steps.filter((each) => each.op !== 'setQuota');
  const keys = (await rebaseSteps(context.undo, id, all)).map((each) => keyOf(stepOf(each, new Set())));
  const settled = new Set<string>();
  const parents = [...storedParents(all).values()]
    .filter(({ path }) => context.writes.mayEdit(path, job.author))
    .map((parent) => ({ ...parent, hasChildren: true, survivor: Number(parent.write?.czxid) }));
  await executePlan(job, context, steps, { spared, parents, onSettled: (step) => settled.add(keyOf(step)) });
  const left = new Set(all.filter((_, index) => !settled.has(keys[index] as string)));
  // The parent of a znode that is still missing has kept its temporary ACL entry, which the next undo must remove.
  const unfinished = parentsIn([...left]);
  const again = all.filter((each) => left.has(each) || (each.op === 'create' && unfinished.has(each.path)));
  await context.undo.markUndone(id, again);
  if (context.undo.isUndone(id)) await context.moves.forget(id);
}

/** Returns the copies that the move `id` has made of these znodes, with their ancestors. */
async function copiesOf(originals: readonly string[], id: string, audit: AuditLog): Promise<SparedPaths> {
  const copies = new Set<string>();
  if (originals.length === 0) return copies;
  // The job itself is kept for a shorter time than its undo record.
  const move = await auditedMove(audit, id);
  if (move === null) return 'all';
  for (const original of originals.filter((path) => isWithin(path, move.from))) {
    let copy: string | null = movedPath(original, move.from, move.to);
    for (; copy !== null && !copies.has(copy); copy = parentOrNull(copy)) copies.add(copy);
  }
  return copies;
}

function keyOf(step: WriteStep): string {
  return step.op === 'create' ? step.path : JSON.stringify([step.op, step.path, step.expects]);
}
