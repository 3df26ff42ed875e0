import {
  isTooLargeToUndo,
  type JobView,
  type PlanCount,
  type PlanTicks,
  type TickableRow,
  tickedBy,
  UNDO_WARNINGS,
  writtenPaths,
} from '@vivarium/contract';
import { isWithinAny, movedPath, parentOf } from '@vivarium/jute';
import { nullIfSystemError } from '@vivarium/platform';
import { apiError } from '../../base/faults.ts';
import type { ChangeFacts } from '../guard/confirmations.ts';
import { countOf, countsOf } from '../jobs/job-counts.ts';
import { rootsOf } from '../jobs/job-paths.ts';
import type { JobRunner } from '../jobs/job-runner.ts';
import { type JobSpec, previewOf, ticksOf } from '../jobs/job-spec.ts';
import { type PlanSummary, PlanWriter, StoredPlan } from './plan-file.ts';
import { type CounterStep, type DeleteStep, isCheck, isLoss, type Loss, type PlannedStep } from './step.ts';
import { TickedCounters } from './ticked-counters.ts';

/** Returns the part of a step's row that decides its tick. */
export function rowOf({ path: from, target, body }: JobSpec, { op, path }: PlannedStep): TickableRow {
  const isMoved = op === 'delete' && target !== null && 'kind' in body && body.kind === 'move';
  return isMoved ? { op, path, movedTo: movedPath(path, from, target) } : { op, path };
}

/** Returns a finished preview with the counts of its ticked rows, and of no changes unless it `overwrites`. @throws PLAN_NOT_READY */
export async function selectedView(
  jobs: JobRunner,
  preview: JobView,
  ticks: PlanTicks | undefined,
  overwrites = true,
): Promise<JobView> {
  if (ticks === undefined && overwrites) return preview;
  const isTicked = tickedBy(ticks ?? {});
  const isChecked = (row: TickableRow): boolean => isTicked(row) && (overwrites || row.op !== 'change');
  const { counts, znodes } = await narrow(jobs, preview.id, isChecked, async () => undefined);
  return { ...preview, counts, done: znodes, total: znodes };
}

/** Returns the facts of a move's plan. One that could only leave a partial copy is refused. @throws MOVE_INCOMPLETE */
export function wholeMove(path: string, { counts }: Pick<JobView, 'counts'>): ChangeFacts {
  if (countOf({ counts }, 'failed') > 0) throw apiError('MOVE_INCOMPLETE');
  return { plan: { kind: 'move', path, counts } };
}

/**
 * Stores the ticked steps of a preview as a job's own plan. Its approval, its resumption and its undo then know no others.
 * @throws PLAN_NOT_READY, FILE_DAMAGED
 */
export async function storeSelected(
  jobs: JobRunner,
  preview: string,
  ticks: PlanTicks,
  dir: string,
): Promise<StoredPlan> {
  const writer = await PlanWriter.open(dir);
  try {
    return await writer.complete(
      await narrow(jobs, preview, tickedBy(ticks), (steps) => writer.append(steps)),
    );
  } catch (error) {
    // The first error says why there is no plan.
    await writer.discard().catch(nullIfSystemError);
    throw error;
  }
}

/** Returns the subtrees in which the ticked rows of a job's preview write; undefined if it has no such rows. */
export async function selectedRoots(jobs: JobRunner, spec: JobSpec): Promise<string[] | undefined> {
  const preview = previewOf(spec);
  const ticks = ticksOf(spec);
  if (preview === undefined || ticks === undefined) return undefined;
  const scope = new Set(writtenPaths(spec));
  const paths: string[] = [];
  await narrow(jobs, preview, tickedBy(ticks), async (steps) => {
    for (const step of steps)
      if (step.op !== 'none' && step.op !== 'counter' && !isCheck(step) && isWithinAny(step.path, scope))
        paths.push(step.path);
  });
  return paths.length === 0 ? undefined : rootsOf(paths);
}

/** Passes all steps but the unticked ones to `store`, and returns their summary. */
async function narrow(
  jobs: JobRunner,
  id: string,
  isChecked: (row: TickableRow) => boolean,
  store: (steps: readonly PlannedStep[]) => Promise<void>,
): Promise<Omit<PlanSummary, 'sha256'>> {
  const [spec, plan] = [jobs.spec(id), await StoredPlan.open(jobs.folder(id))];
  if (spec === null || plan === null) throw apiError('PLAN_NOT_READY');
  await plan.verify();
  const tally = new Tally(plan.summary);
  const stays = (step: PlannedStep): boolean =>
    step.op === 'none' || isCheck(step) || tally.see(step, isChecked(rowOf(spec, step)));
  const staying = await stayingParents(plan, (step) => isChecked(rowOf(spec, step)));
  const counters = new TickedCounters(spec, isChecked);
  const select = (step: PlannedStep): PlannedStep[] => {
    if (isLoss(step)) return counters.isLost(step) ? [step] : tally.withoutLoss(step);
    if (stays(step)) return [step];
    return step.op === 'counter' ? tally.withAdded(counters.lossOf(step)) : [];
  };
  let subtree: DeleteStep[] = [];
  for await (const lines of plan.lines()) {
    const groups: PlannedStep[][] = [];
    for (const step of lines.map(plan.parse)) {
      counters.see(step);
      if (step.op !== 'delete') groups.push(select(step));
      else if (subtree.push(step) >= (subtree[0]?.subtree ?? 1)) {
        groups.push(tally.withAdded(counters.takeShortfalls()));
        groups.push(asSubtree(tally.withUndoWarnings(subtree.filter(stays), staying)));
        subtree = [];
      }
    }
    await store(groups.flat());
  }
  await store(tally.withAdded(counters.takeShortfalls()));
  return tally.summary();
}

/** Returns the ancestors of the unticked deletes, if the plan warns of a lost parent. */
async function stayingParents(
  plan: StoredPlan,
  isChecked: (step: PlannedStep) => boolean,
): Promise<Set<string>> {
  const staying = new Set<string>();
  if (!plan.counted('undoNeedsParent')) return staying;
  for await (const step of plan.steps())
    if (step.op === 'delete' && !isChecked(step))
      for (let at = step.path; at !== '/' && !staying.has(at); at = parentOf(at)) staying.add(at);
  return staying;
}

/** Joins the remaining deletes of a subtree again, so that none is made if one of their znodes has changed. */
function asSubtree(steps: DeleteStep[]): DeleteStep[] {
  return steps[0] === undefined ? [] : steps.with(0, { ...steps[0], subtree: steps.length });
}

/** Takes the unticked steps out of a plan's counts. */
class Tally {
  readonly #whole: PlanSummary;
  readonly #counts: Map<PlanCount, number>;
  readonly #owners = new Set<string>();
  #unchecked = 0;
  #znodes: number;

  constructor(whole: PlanSummary) {
    this.#whole = whole;
    this.#counts = countsOf(whole);
    this.#znodes = whole.znodes;
  }

  /** Notes a step that writes, and returns `isChecked`. */
  see(step: PlannedStep, isChecked: boolean): boolean {
    if (!isChecked) this.#remove(step);
    else if (step.op === 'delete' && step.owner !== undefined) this.#owners.add(step.owner);
    return isChecked;
  }

  /** Notes a loss that does not occur, because its znode is unticked. */
  withoutLoss({ what }: Loss): [] {
    this.#subtract(what);
    return [];
  }

  /** Counts the steps for sequence counters that only the ticks make necessary, and returns them. */
  withAdded(steps: (CounterStep | Loss)[]): PlannedStep[] {
    for (const { op } of steps) {
      const name = op === 'counter' ? 'countersDue' : 'countersLost';
      this.#counts.set(name, (this.#counts.get(name) ?? 0) + 1);
    }
    return steps;
  }

  /** Corrects the warnings of deletes whose ancestors stay: they need not return, but their ACLs hold for the undo. */
  withUndoWarnings(steps: DeleteStep[], staying: ReadonlySet<string>): DeleteStep[] {
    const deleted = new Set(steps.map(({ path }) => path));
    return steps.map((step) => {
      const { path, isCreateDenied, lostAncestor } = step;
      if (step.willRemain || (!isCreateDenied && lostAncestor === undefined)) return step;
      const warnings = new Set(step.warnings);
      for (const name of warnings) this.#subtract(name);
      if (staying.has(lostAncestor ?? '')) warnings.delete('undoNeedsParent');
      if (isCreateDenied && !warnings.has('denied') && !deleted.has(parentOf(path)))
        warnings.add('undoDenied');
      for (const name of warnings) this.#counts.set(name, (this.#counts.get(name) ?? 0) + 1);
      return { ...step, warnings: [...warnings] };
    });
  }

  summary(): Omit<PlanSummary, 'sha256'> {
    if (this.#unchecked === 0) return this.#whole;
    const counts = this.#counts;
    // The steps do not say what they add to these.
    for (const name of ['watches', 'bytes', 'nodes', 'withData'] as const) counts.delete(name);
    if (counts.has('owners')) counts.set('owners', this.#owners.size);
    const isWarned = UNDO_WARNINGS.some((name) => counts.get(name));
    if (isWarned) counts.set('undoable', 0);
    else if (UNDO_WARNINGS.some((name) => counts.has(name)) && !isTooLargeToUndo([...counts]))
      counts.set('undoable', 1);
    return { ...this.#whole, counts: [...counts, ['unticked', this.#unchecked]], znodes: this.#znodes };
  }

  #remove(step: PlannedStep): void {
    this.#unchecked += 1;
    if (step.op === 'counter') this.#subtract('countersDue');
    else this.#znodes -= 1;
    if (step.op !== 'counter' && step.op !== 'none') this.#subtract(step.op);
    for (const name of step.warnings ?? []) this.#subtract(name);
    if (step.op === 'change' && step.isUncompared) this.#subtract('uncompared');
    if (step.op === 'change') this.#subtract('replacements', step.replacements?.count ?? 0);
    if (step.op === 'delete' && step.willRemain) this.#subtract('remaining');
    if (step.op === 'delete' && step.isForbidden) this.#subtract('forbidden');
    if (step.op === 'delete') this.#subtract(step.kind ?? 'persistent');
  }

  #subtract(name: PlanCount, by = 1): void {
    const count = this.#counts.get(name);
    if (count !== undefined) this.#counts.set(name, Math.max(0, count - by));
  }
}
