import type { JobKind, JobView } from '@vivarium/contract';
import { commonAncestor, movedPath, parentOf, topmostPaths } from '@vivarium/jute';
import { hiddenLoginsOf, maySeeHashes, permitAclCopy } from '../../auth/access/acl-hashes.ts';
import { recordMaskedUse, recordUnmask } from '../../auth/access/record-reveal.ts';
import { requireReveal } from '../../auth/access/visibility.ts';
import type { Author } from '../../base/author.ts';
import { apiError } from '../../base/faults.ts';
import { requireConfirmed } from '../guard/confirmations.ts';
import type { Job } from '../jobs/job.ts';
import type { JobContext } from '../jobs/job-context.ts';
import type { JobSpec } from '../jobs/job-spec.ts';
import type { StoredPlan } from './plan-file.ts';
import { type JobSteps, readSinceMs, stepsOf } from './plan-of-job.ts';
import type { PlannedStep } from './step.ts';

/** An error lists up to this many paths to mask, and otherwise their common ancestor. */
const MASKS_NAMED = 3;
/** Kinds of jobs whose steps say where each value comes from. */
const TRACED: readonly JobKind[] = ['copy', 'move', 'restore'];

/** Whether a value that a copy or a restore takes from `from` is masked there, and not at `path`. */
export type UnmaskTest = (node: { readonly path: string; readonly from?: string | undefined }) => boolean;

type UnmaskContext = Pick<JobContext, 'ensembleHandles' | 'chroot'>;
type NamedJob = Pick<JobView, 'id'> & { readonly spec: JobSpec };

export function unmaskTestOf({ id, spec }: NamedJob, { ensembleHandles }: UnmaskContext): UnmaskTest {
  const since = { sinceMs: readSinceMs(id, spec), exceptJob: id };
  const isSourceMasked = ensembleHandles.masksOfSource(spec, since);
  const { hasMask } = ensembleHandles.current.rules();
  return ({ path, from = path }) => isSourceMasked(from) && !hasMask(path);
}

/**
 * Decides about a write that puts masked values at `paths`, which have no mask. A copy, move or import is refused. A
 * restore or an undo must stay possible during an incident, so it needs the right `reveal` and a confirmation.
 * Returns the masks that would hide the values.
 *
 * @throws MASK_NEEDED, NO_RIGHT
 */
export function permitUnmasking(
  { ensembleHandles, chroot }: UnmaskContext,
  kind: JobKind,
  paths: readonly string[],
  author: Author,
): string[] {
  if (paths.length === 0) return [];
  const tops = topmostPaths(paths);
  // The configuration file names paths with their chroot.
  const masks = (tops.length > MASKS_NAMED ? [commonAncestor(tops)] : tops).map((path) =>
    movedPath(path, '/', chroot || '/'),
  );
  if (kind !== 'restore' && kind !== 'undo') throw apiError('MASK_NEEDED', { about: masks.join(', ') });
  requireReveal(ensembleHandles.current.may(author, 'reveal'));
  return masks;
}

export interface MaskCheck {
  /** @throws SUBTREE_CHANGED if the plan of a restore lacks the warning about a masked value; NO_RIGHT, HASH_HIDDEN */
  add(step: PlannedStep): void;
  /** The paths at which the steps so far make masked values visible. */
  readonly paths: string[];
}

/** Returns a check of a plan's steps against the current masks; null if none of them can expose a masked value or a hash. */
export function maskCheckOf(job: NamedJob, context: UnmaskContext, plan: StoredPlan): MaskCheck | null {
  const { kind, author } = job.spec;
  const source = context.ensembleHandles.sourceOf(job.spec);
  const sourceRules = source.rules();
  const isTraced = TRACED.includes(kind) && sourceRules.masksBelow('/');
  const { current } = context.ensembleHandles;
  const bringsAcls = kind === 'import' || TRACED.includes(kind);
  const hidesLogin = source !== current && hiddenLoginsOf(source, author).length > 0;
  const hidesHashes =
    bringsAcls && (hidesLogin || ![current, source].every(({ may }) => maySeeHashes(may, author, '/')));
  if (!isTraced && !hidesHashes && !plan.counted('unmasked')) return null;
  const unmasks = unmaskTestOf(job, context);
  const { hasMask } = context.ensembleHandles.current.rules();
  const mayReveal = source.may(author, 'reveal');
  const paths: string[] = [];
  const exposesValue = (step: PlannedStep, isWarned: boolean): boolean =>
    // An import's steps do not say where their values were, so only its preview knows whether they were masked.
    TRACED.includes(kind) ? writesValue(step) && unmasks(step) : isWarned && !hasMask(step.path);
  return {
    paths,
    add(step) {
      if (step.op === 'create' && step.inheritsAcl)
        permitAclCopy(current, current, author, parentOf(step.path), step.acl);
      if (step.op === 'create' && step.from !== undefined) {
        requireReveal(mayReveal || !sourceRules.hasMask(step.from));
        permitAclCopy(source, current, author, step.from, step.acl);
      }
      const isWarned = step.warnings?.includes('unmasked') === true;
      if (!exposesValue(step, isWarned)) return;
      if (kind === 'restore' && !isWarned) throw apiError('SUBTREE_CHANGED');
      paths.push(step.path);
    },
  };
}

/** Runs the `MaskCheck` of a plan on these steps, and returns its result. */
export async function permitSteps(
  job: NamedJob,
  context: UnmaskContext,
  plan: StoredPlan,
  steps: AsyncIterable<PlannedStep>,
): Promise<string[]> {
  const check = maskCheckOf(job, context, plan);
  if (check === null) return [];
  for await (const step of steps) check.add(step);
  const { kind, author } = job.spec;
  requireConfirmed({ unmasked: permitUnmasking(context, kind, check.paths, author) }, author.guard);
  return check.paths;
}

/** Runs `permitSteps` before a job's first write, and audits what it does with masked values. @throws AUDIT_FAILED */
export async function auditUnmasking(job: Job, context: UnmaskContext, steps: JobSteps): Promise<void> {
  const paths = await permitSteps(job, context, steps.plan, stepsOf(steps));
  const { kind, path } = job.spec;
  if (job.usesMasked && (kind === 'copy' || kind === 'move'))
    await recordMaskedUse(context.ensembleHandles.sourceOf(job.spec), path, job.author);
  if (paths.length > 0)
    await recordUnmask(context.ensembleHandles.current, commonAncestor(paths), job.author);
}

function writesValue(step: PlannedStep): boolean {
  return Boolean(step.op === 'create' ? step.data : step.op === 'change' && step.data?.after);
}
