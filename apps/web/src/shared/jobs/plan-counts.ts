import type { CountName, JobKind, JobView, PlanWarning } from '@vivarium/contract';
import { isReadOnlyJob } from '@vivarium/contract';

/** Whether each warning says that access widens, in the order in which the page shows them. */
const WIDENS: Readonly<Record<PlanWarning, boolean>> = {
  unmasked: true,
  limitUnknown: false,
  wider: true,
  widerThanParent: true,
  noUndo: false,
  undoDenied: false,
  undoOversized: false,
  undoOverQuota: false,
  undoNeedsParent: false,
  breaksJson: false,
  breaksSyntax: false,
  badSyntax: false,
  conflictMarker: false,
  insideWord: false,
  denied: false,
  belowProtected: false,
  overHardQuota: false,
  overSoftQuota: false,
  schemeUnverified: false,
  ttlUnverified: false,
  javaReadLimit: false,
};

export const PLAN_WARNINGS = Object.keys(WIDENS) as readonly PlanWarning[];

export const widens = (warning: PlanWarning): boolean => WIDENS[warning];

export const isPreview = (kind: JobKind): boolean => kind.endsWith('Plan');

/** Whether jobs of this kind make a plan or carry one out. */
export const hasPlan = (kind: JobKind): boolean => isPreview(kind) || !isReadOnlyJob(kind);

export type Counts = JobView['counts'];

/** The server's names, and those that the page gives to some counts for display. */
type PageCountName = CountName | 'differing' | 'refused' | 'changedLater' | 'changedFirst';

/** Whether `name` is one of `names`. A job's own names are plain strings, because other releases store jobs too. */
export function isCount(name: string, ...names: readonly PageCountName[]): boolean {
  return names.some((each) => each === name);
}

/** Returns the counts of a job's plan. A job that has begun to write counts only its results, so it has none. */
export function planCounts(job: JobView, overwrite = true): Counts {
  const counts = job.plan?.counts ?? (isPreview(job.kind) ? job.counts : []);
  if (overwrite) return counts;
  return counts
    .filter(([name]) => !isCount(name, 'wider'))
    .map(([name, n]) => [isCount(name, 'change') ? 'differing' : name, n]);
}

/** Returns the counts that a plan shows. Nothing has failed yet, and the size of a copy follows from its writes. */
export function shownCounts(counts: Counts): Counts {
  const hasCreates = sumOf(counts, 'create') > 0;
  return counts
    .filter(([name]) => !isCount(name, 'nodes') || !hasCreates)
    .map(([name, n]) => [isCount(name, 'failed') ? 'refused' : name, n]);
}

export function sumOf(counts: Counts, ...names: readonly PageCountName[]): number {
  return counts.reduce((sum, [name, n]) => sum + (isCount(name, ...names) ? n : 0), 0);
}

/** Whether a preview is ready and has something to write. */
export function hasWrites(plan: JobView | undefined, overwrite = true): boolean {
  if (plan === undefined) return false;
  return sumOf(planCounts(plan, overwrite), 'create', 'change', 'countersDue') + deletesOf(plan) > 0;
}

/** Returns how many znodes a preview deletes. That of a subtree counts them by kind. */
export function deletesOf(plan: JobView | undefined): number {
  if (plan === undefined) return 0;
  const planned = plan.kind === 'deletePlan' ? (plan.total ?? plan.done) : sumOf(plan.counts, 'delete');
  return planned - sumOf(plan.counts, 'remaining');
}

/** Whether a preview has found every znode as wanted, and has left none out. */
export function isAllSame({ counts }: JobView): boolean {
  return counts.every(([name, n]) => isCount(name, 'same', 'undoable') || n === 0);
}

/** Whether a plan copies or moves a single znode, and has neither a warning nor a note. */
export function isPlainSingle({ counts }: JobView): boolean {
  const remarks = sumOf(counts, ...PLAN_WARNINGS, 'failed', 'skipped', 'quotasLeft', 'countersLost');
  return sumOf(counts, 'create') === 1 && remarks === 0;
}
