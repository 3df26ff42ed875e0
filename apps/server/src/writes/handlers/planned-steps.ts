import { checkRequest } from '@vivarium/client';
import { isReadOnlyJob, type JobKind, tickedBy } from '@vivarium/contract';
import { topmostPaths } from '@vivarium/jute';
import type { PlanFindings } from '../approval/job-checks.ts';
import type { TouchedPaths } from '../guard/harm-check.ts';
import type { JobContext } from '../jobs/job-context.ts';
import { countOf } from '../jobs/job-counts.ts';
import { type JobSpec, mayPrune, previewOf, ticksOf } from '../jobs/job-spec.ts';
import { selectedTops } from '../jobs/selection.ts';
import { stepOf } from '../operations/undo-plan.ts';
import { StoredPlan } from '../plans/plan-file.ts';
import { stepFor } from '../plans/plan-of-job.ts';
import { rowOf } from '../plans/selected-plan.ts';
import type { PlannedStep } from '../plans/step.ts';
import { StepSizes } from '../plans/step-sizes.ts';
import { maskCheckOf, permitUnmasking } from '../plans/unmasking.ts';
import { unmaskedPaths } from '../undo/permit-undo.ts';

const MAY_UNMASK: readonly JobKind[] = ['copy', 'move', 'import', 'restore'];
/** Kinds of jobs of which only the plan says which znodes they overwrite. */
const OVERWRITING: readonly JobKind[] = ['import', 'replace'];

/**
 * Reads the plan or the undo record of a job that is about to start, at most once. Checks it against the masks, and
 * returns what the other checks need.
 *
 * @param resumedId the job's id, if it has run before
 * @throws the errors of `MaskCheck`
 */
export async function checkPlanned(
  context: JobContext,
  spec: JobSpec,
  resumedId?: string,
): Promise<PlanFindings> {
  if (spec.kind === 'undo') return checkUndo(context, spec);
  // The first start has checked the request, whose selection may have expired since.
  const requested = resumedId === undefined ? await requestedPaths(context, spec) : {};
  const id = resumedId ?? previewOf(spec);
  if (id === undefined || isReadOnlyJob(spec.kind)) return { touched: requested };
  const planOf = async (of?: string): Promise<StoredPlan | null> =>
    of === undefined ? null : StoredPlan.open(context.jobs.folder(of));
  const plan = (await planOf(resumedId)) ?? (await planOf(previewOf(spec)));
  if (plan === null) return { touched: requested };
  const masks = MAY_UNMASK.includes(spec.kind) ? maskCheckOf({ id, spec }, context, plan) : null;
  const overwrites = OVERWRITING.includes(spec.kind) && plan.counted('change');
  const mayBeLarge = plan.summary.hasLargeWrites !== false;
  const prunes = mayPrune(spec) && plan.counted('delete');
  if (masks === null && !overwrites && !prunes && !mayBeLarge) return { touched: requested };
  const sizes = new StepSizes(context.chroot);
  const saved: string[] = [];
  const aclChanged: string[] = [];
  const pruned: string[] = [];
  for await (const steps of selectedSteps(plan, spec)) {
    if (mayBeLarge) sizes.add(steps);
    for (const step of steps) {
      masks?.add(step);
      if (prunes && step.op === 'delete') pruned.push(step.path);
      if (!overwrites || step.op !== 'change') continue;
      if (step.data !== undefined) saved.push(step.path);
      if (step.acl !== undefined) aclChanged.push(step.path);
    }
  }
  return {
    unmasked: permitUnmasking(context, spec.kind, masks?.paths ?? [], spec.author),
    touched: { save: saved, acl: aclChanged, delete: topmostPaths(pruned), ...requested },
    uncheckedMembers: await uncheckedMembersFor(context, sizes),
  };
}

/** Returns the existing znodes that a job's request names. */
async function requestedPaths(
  { jobs, listings }: JobContext,
  { kind, path, body }: JobSpec,
): Promise<TouchedPaths> {
  if (kind === 'acl') return { aclBelow: [path] };
  if (kind === 'delete') return { delete: [path] };
  if (kind === 'move') return { delete: (await selectedTops(listings, body)) ?? [path] };
  if (kind === 'edit') return { save: jobs.body(body.plan, 'editPlan').edits.map((edit) => edit.path) };
  // A cleanup keeps the znodes of applications, unless its preview counts some.
  if (kind !== 'cleanup' || countOf(jobs.view(body.plan), 'ofApplications') === 0) return {};
  return { delete: jobs.body(body.plan, 'cleanupPlan').paths ?? [path] };
}

async function checkUndo(
  context: JobContext,
  { kind, body, author }: JobSpec<'undo'>,
): Promise<PlanFindings> {
  const { steps } = await context.undo.readRecord(body.id);
  const paths = [...unmaskedPaths(context.ensembleHandles.current.rules(), steps)];
  const unmasked = permitUnmasking(context, kind, paths, author);
  const sizes = new StepSizes(context.chroot);
  const parents = new Set<string>();
  sizes.add(steps.filter((step) => step.op !== 'setQuota').map((step) => stepOf(step, parents)));
  return { touched: {}, unmasked, uncheckedMembers: await uncheckedMembersFor(context, sizes) };
}

/** Yields the steps of a plan that the job will carry out. */
async function* selectedSteps(plan: StoredPlan, spec: JobSpec): AsyncGenerator<PlannedStep[]> {
  const isChecked = tickedBy(ticksOf(spec) ?? {});
  for await (const lines of plan.lines())
    yield lines.map((line) => stepFor(spec, plan.parse(line))).filter((step) => isChecked(rowOf(spec, step)));
}

async function uncheckedMembersFor(
  { client }: JobContext,
  { large }: StepSizes,
): Promise<string[] | undefined> {
  for (const bytes of [...large].sort((a, b) => b - a)) {
    const { fits, uncheckedMembers } = await checkRequest(client(), bytes);
    if (fits) return [...uncheckedMembers];
  }
  return undefined;
}
