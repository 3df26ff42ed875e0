import { setRequestBytes } from '@vivarium/client';
import type { EditPlanBody } from '@vivarium/contract';
import { Perms } from '@vivarium/jute';
import { apiError } from '../../base/faults.ts';
import { syncWithLeader } from '../jobs/read-subtree.ts';
import { type CurrentNodeResult, currentReaderOf } from '../plans/current-node.ts';
import { oldValueOf } from '../plans/excerpt.ts';
import type { PlannerContext } from '../plans/plan-draft.ts';
import { type ChangeStep, contentOf, mismatchCode } from '../plans/step.ts';
import { StepChecks, warningsField } from '../plans/step-checks.ts';
import { toUndoChange } from '../plans/undo-needs.ts';
import { syntaxWarningOf } from '../plans/value-syntax.ts';

const CHUNK = 32;

/** Plans new values that are written in one transaction. @throws TOO_LARGE if they or their undo exceed one request */
export async function planEdit({ job, context, draft }: PlannerContext<'editPlan' | 'edit'>): Promise<void> {
  // Only the preview knows the values.
  if (!job.is('editPlan')) throw apiError('PLAN_NOT_READY');
  const { edits } = job.spec.body;
  draft.report.names('change', 'failed');
  await syncWithLeader(job, context);
  const checks = await StepChecks.open(job, context, job.spec.path);
  const read = currentReaderOf(job, context);
  const { hasMask } = context.ensembleHandles.current.rules();
  const requests: number[] = [];
  for (let from = 0; from < edits.length; from += CHUNK) {
    const chunk = edits.slice(from, from + CHUNK);
    const nodes = await Promise.all(chunk.map(({ path }) => read(path)));
    for (const [index, edit] of chunk.entries()) {
      const { path } = edit;
      const step = hasMask(path) ? 'MASKED' : await stepOf(edit, nodes[index] ?? null, checks);
      if (typeof step === 'string') {
        draft.leaveOut('failed', path, step);
        continue;
      }
      const valueBytes = Math.max(step.data?.before?.bytes ?? 0, Buffer.byteLength(edit.data, 'base64'));
      requests.push(setRequestBytes(path, valueBytes));
      draft.add(step);
      draft.report.add('change');
      draft.report.item('change', path, { detail: 'data' });
    }
    await checks.requireTransaction(requests, context.chroot);
    job.advance(chunk.length);
  }
}

/** Returns the step of an edit, or the code that says why there is none. */
async function stepOf(
  { path, data, isNull, czxid, version }: EditPlanBody['edits'][number],
  node: CurrentNodeResult,
  checks: StepChecks,
): Promise<ChangeStep | string> {
  if (node === null) return 'NONODE';
  if (node === 'NOAUTH' || node.value.is !== 'known') return 'NOAUTH';
  const conflict = mismatchCode({ czxid: Number(czxid), version }, node.stat);
  if (conflict !== null) return conflict;
  const before = Buffer.from(node.value.data ?? []);
  const after = Buffer.from(data, 'base64');
  const warnings = await checks.warningsOf({
    path,
    perms: Perms.write,
    of: node.acl.entries,
    isAtomic: true,
    bytes: after.length - before.length,
    undo: toUndoChange(path, before.length),
  });
  warnings.push(...(await syntaxWarningOf(path, before, after)));
  return {
    op: 'change',
    path,
    expects: contentOf(node.stat),
    data: { before: oldValueOf(before, after), after: isNull && data === '' ? null : data },
    isAtomic: true,
    // The request for the job confirms the protected path of each znode.
    ...warningsField(warnings.filter((warning) => warning !== 'belowProtected')),
  };
}
