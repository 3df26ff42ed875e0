import { tickedBy } from '@vivarium/contract';
import type { HarmCheck } from '../guard/harm-check.ts';
import type { JobContext } from '../jobs/job-context.ts';
import type { JobRunner } from '../jobs/job-runner.ts';
import { type JobSpec, previewOf, ticksOf } from '../jobs/job-spec.ts';
import { StoredPlan } from '../plans/plan-file.ts';
import { stepFor } from '../plans/plan-of-job.ts';
import { rowOf } from '../plans/selected-plan.ts';
import type { PlannedStep } from '../plans/step.ts';
import { permitSteps, permitUnmasking } from '../plans/unmasking.ts';
import { unmaskedPaths } from '../undo/permit-undo.ts';

/** Returns the plan of a job that is about to start: that of its earlier run or of its preview; null if it has none. */
export async function planBeforeStart(
  jobs: JobRunner,
  spec: JobSpec,
  resumedId?: string,
): Promise<StoredPlan | null> {
  const planOf = async (id?: string): Promise<StoredPlan | null> =>
    id === undefined ? null : StoredPlan.open(jobs.folder(id));
  return (await planOf(resumedId)) ?? (await planOf(previewOf(spec)));
}

/** Yields the steps of that plan which the job will carry out. */
export async function* selectedSteps(plan: StoredPlan, spec: JobSpec): AsyncGenerator<PlannedStep[]> {
  const isChecked = tickedBy(ticksOf(spec) ?? {});
  for await (const lines of plan.lines())
    yield lines.map((line) => stepFor(spec, plan.parse(line))).filter((step) => isChecked(rowOf(spec, step)));
}

/** Checks the plan or the undo record of a job that is about to start against the masks. @throws the errors of `permitSteps` */
export async function permitPlanned(context: JobContext, spec: JobSpec, resumedId?: string): Promise<void> {
  if (spec.kind === 'undo') {
    const { steps } = await context.undo.readRecord(spec.body.id);
    const paths = unmaskedPaths(context.ensembleHandles.current.rules(), steps);
    return permitUnmasking(context, spec.kind, [...paths], spec.author);
  }
  const id = resumedId ?? previewOf(spec);
  if (id === undefined || !['copy', 'move', 'import', 'restore'].includes(spec.kind)) return;
  const plan = await planBeforeStart(context.jobs, spec, resumedId);
  if (plan === null) return;
  async function* steps(from: StoredPlan): AsyncGenerator<PlannedStep> {
    for await (const chunk of selectedSteps(from, spec)) yield* chunk;
  }
  await permitSteps({ id, spec }, context, plan, steps(plan));
}

/** Checks the znodes that an import or a replace overwrites against the known applications. @throws the errors of `HarmCheck` */
export async function permitOverwrites(
  jobs: JobRunner,
  permitHarm: HarmCheck,
  spec: JobSpec,
  resumedId?: string,
): Promise<void> {
  if (spec.kind !== 'import' && spec.kind !== 'replace') return;
  const plan = await planBeforeStart(jobs, spec, resumedId);
  if (!plan?.counted('change')) return;
  for await (const steps of selectedSteps(plan, spec)) {
    const changed = (part: 'data' | 'acl'): string[] =>
      steps.flatMap((step) => (step.op === 'change' && step[part] !== undefined ? step.path : []));
    await permitHarm(changed('data'), 'save', spec.author);
    await permitHarm(changed('acl'), 'acl', spec.author);
  }
}
