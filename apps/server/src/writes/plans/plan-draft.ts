import { type JobKind, type PlanCount, skipCountOf, UNDO_WARNINGS } from '@vivarium/contract';
import { LARGE_JOB_ZNODES, limitHeapGrowth } from '../../base/garbage-collection.ts';
import type { Job } from '../jobs/job.ts';
import type { JobContext } from '../jobs/job-context.ts';
import { type ExpectedStat, isLoss, type LeftOut, type PlannedStep } from './step.ts';
import { type ReplacedContent, UndoSize } from './undo-size.ts';

/** The inputs of a planner. `job` is a preview, or a job that writes and was started without one. */
export interface PlannerContext<Kind extends JobKind = JobKind> {
  readonly job: Job<Kind>;
  readonly context: JobContext;
  readonly draft: PlanDraft;
}

/** Adds the steps of one kind of job to a draft. It writes nothing to the ensemble. */
export type Planner<Kind extends JobKind = JobKind> = (planning: PlannerContext<Kind>) => Promise<void>;

/** The receiver of a draft's counts and items: a preview job, or a `PlanTally` that nobody sees. */
export type PlanReporter = Pick<Job<'importPlan'>, 'names' | 'add' | 'counted' | 'item' | 'counts'>;

/** Collects the steps of a plan, and counts them. */
export class PlanDraft {
  readonly report: PlanReporter;
  readonly #store: (steps: readonly PlannedStep[]) => Promise<void> | void;
  readonly #undoSize = new UndoSize();
  #unstored: PlannedStep[] = [];
  #znodes = 0;
  #checks = 0;

  constructor(report: PlanReporter, store: (steps: readonly PlannedStep[]) => Promise<void> | void) {
    this.report = report;
    this.#store = store;
  }

  /** Number of steps, without checks and those for sequence counters. */
  get znodes(): number {
    return this.#znodes;
  }

  get checks(): number {
    return this.#checks;
  }

  /** Adds a step and counts its warnings. The caller counts and lists the step itself. */
  add(step: PlannedStep, replaced?: ReplacedContent): void {
    if (step.op !== 'none' && step.op !== 'counter') this.#undoSize.add(step, replaced);
    this.#unstored.push(step);
    if (isAboutZnode(step)) this.#znodes += 1;
    if (this.#znodes === LARGE_JOB_ZNODES) limitHeapGrowth();
    for (const warning of step.warnings ?? []) this.report.add(warning);
  }

  /** Counts a znode that needs no write, and makes the job check that it is still as expected. */
  addSame(path: string, expects: ExpectedStat): void {
    this.#unstored.push({ op: 'change', path, expects, isCheck: true });
    this.#checks += 1;
    this.report.add('same');
  }

  /** Adds, counts and lists something that the job will not write. */
  leaveOut(what: LeftOut['what'], path: string, detail: string | null, source?: number): void {
    this.add({ op: 'none', what, path, detail, source });
    this.report.add(what);
    const reason = skipCountOf(what, detail);
    if (reason !== undefined) this.report.add(reason);
    this.report.item(what, path, { detail });
  }

  /** Stores the last steps, and counts whether the plan can be undone. */
  async finish(): Promise<void> {
    const { excess } = this.#undoSize;
    if (excess !== null) this.report.add(excess);
    const isWarned = UNDO_WARNINGS.some((name) => this.report.counted(name) > 0);
    this.report.add('undoable', excess === null && !isWarned ? 1 : 0);
    await this.flush();
  }

  /** Stores the steps so far, so that their data need not stay in memory. */
  async flush(): Promise<void> {
    const steps = this.#unstored;
    this.#unstored = [];
    if (steps.length > 0) await this.#store(steps);
  }
}

/** Whether a step counts towards a job's progress. */
export function isAboutZnode(step: PlannedStep): boolean {
  return step.op !== 'counter' && !isLoss(step);
}

/** The counts of a plan that has no preview job. */
export class PlanTally implements PlanReporter {
  readonly #counts = new Map<string, number>();

  get counts(): [string, number][] {
    return [...this.#counts];
  }

  names(...names: readonly PlanCount[]): void {
    for (const name of names) this.#counts.set(name, 0);
  }

  add(name: PlanCount, by = 1): void {
    this.#counts.set(name, this.counted(name) + by);
  }

  counted(name: PlanCount): number {
    return this.#counts.get(name) ?? 0;
  }

  item(): void {}
}
