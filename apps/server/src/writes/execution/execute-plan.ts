import { setTimeout as delay } from 'node:timers/promises';
import { inParallel } from '@vivarium/base';
import { isTooLargeToUndo, type WritingJob } from '@vivarium/contract';
import type { Stat } from '@vivarium/jute';
import { nullIf, nullIfSystemError } from '@vivarium/platform';
import { FaultError } from '../../base/faults.ts';
import type { Refusal } from '../../tree/tree-reader.ts';
import type { Job } from '../jobs/job.ts';
import type { JobContext } from '../jobs/job-context.ts';
import { type JobSteps, overwrites, stepChunksOf, stepsOf } from '../plans/plan-of-job.ts';
import {
  type CounterStep,
  type CreateStep,
  type DeleteStep,
  isAtomic,
  mismatchCode,
  type WriteStep,
  withoutChildren,
} from '../plans/step.ts';
import { auditUnmasking } from '../plans/unmasking.ts';
import { UndoFull, type UndoLedger } from '../undo/undo-ledger.ts';
import { stepsToCache } from './checked-nodes.ts';
import { changedObstacle, type Obstacle } from './evaluate-step.ts';
import { STEPS_MAX, StepBatch } from './step-batch.ts';
import { StepResults } from './step-results.ts';
import { StepRunner } from './step-runner.ts';
import { TreeMaker } from './tree-maker.ts';

const READS_IN_FLIGHT = 256;

export type SparedPaths = ReadonlySet<string> | 'all';

export interface PlanRunOptions {
  /** Most steps per second. Default: no limit. */
  readonly perSecond?: number;
  /** Whether nobody has reviewed the plan, so that its subtree is deleted even if it has changed. */
  readonly isUnseen?: boolean;
  /**
   * Chooses the deletes to leave out, because they might remove the only copy of a znode. It gets the znodes that the
   * job has not created whole. Default: all deletes, once anything has been left undone.
   */
  readonly spared?: (unfinished: readonly string[]) => Promise<SparedPaths>;
  /** For an undo: the emptied parents, which it creates only if they are missing. */
  readonly parents?: readonly CreateStep[];
  /** Is told each step whose znode is now as planned. */
  readonly onSettled?: (step: WriteStep) => void;
  /** Runs after the last step, before the job's result is decided. */
  readonly afterSteps?: () => Promise<void>;
}

/**
 * Carries out a job's plan and nothing else. Every job that writes does so here. Unless the plan says that there is no
 * undo, the job stops before the first write whose inverse cannot be stored.
 */
export async function executePlan(
  job: Job<WritingJob>,
  context: JobContext,
  steps: JobSteps,
  options: PlanRunOptions = {},
): Promise<void> {
  await steps.plan.verify();
  await auditUnmasking(job, context, steps);
  const ledger = await context.undo.begin(job.id, hasRecord(steps), job.author);
  const maker = new TreeMaker(job, context, ledger);
  try {
    await new Run(job, context, ledger, maker, steps, options).all();
  } finally {
    maker.close();
    // Offer an undo even if the job was cancelled, so that the writes so far can be reverted.
    job.offer(await ledger.close());
  }
}

/** Whether a job stores an undo record. */
function hasRecord({ plan, spec }: JobSteps): boolean {
  const { counts, checks } = plan.summary;
  if (checks !== undefined) return !isTooLargeToUndo(counts, overwrites(spec));
  // The plan of an earlier release does not say why it has no undo. Without hidden znodes, it is too large.
  return plan.counted('undoable') !== 0 || (plan.counted('hidden') ?? 0) > 0;
}

/** One run through the steps of a plan. It forms their batches, and keeps together what belongs together. */
class Run {
  readonly #job: Job<WritingJob>;
  readonly #maker: TreeMaker;
  readonly #steps: JobSteps;
  readonly #options: PlanRunOptions;
  readonly #outcome: StepResults;
  readonly #runner: StepRunner;
  /** Whether an earlier run of the job may have deleted some of the znodes itself. */
  readonly #hasDeleted: boolean;
  readonly #batch: StepBatch;
  #counters: CounterStep[] = [];
  #hasCreates = false;
  #isDeleting = false;
  /** Number of a move's deletes; the summary of its plan counts the copies too. */
  #deleteCount: number | undefined;
  #prepared: Promise<void> | undefined;
  #spared: SparedPaths = new Set();
  #dueMs = 0;

  constructor(
    job: Job<WritingJob>,
    context: JobContext,
    ledger: UndoLedger,
    maker: TreeMaker,
    steps: JobSteps,
    options: PlanRunOptions,
  ) {
    this.#job = job;
    this.#maker = maker;
    this.#steps = steps;
    this.#options = options;
    this.#outcome = new StepResults(job, options.onSettled ?? (() => undefined));
    this.#runner = new StepRunner(
      job,
      context,
      ledger,
      maker,
      this.#outcome,
      options.isUnseen,
      options.parents,
    );
    this.#hasDeleted = steps.isResumed && ledger.mayHaveDeleted;
    this.#batch = new StepBatch(options.perSecond);
  }

  async all(): Promise<void> {
    const job = this.#job;
    const { plan } = this.#steps;
    const same = plan.counted('same') ?? 0;
    const total = plan.summary.znodes + same;
    job.restart(total);
    // The plan of an earlier release only counts the znodes that need no write.
    const unchecked = same - (plan.summary.checks ?? 0);
    if (unchecked > 0) job.add('same', unchecked);
    job.advance(unchecked);
    // A killed job may have left its temporary ACL entry on some znodes.
    if (job.spec.kind === 'undo') await this.#maker.identify();
    try {
      if (job.spec.kind !== 'move' || (await this.#isSourceIntact())) await this.#runSteps();
    } catch (error) {
      // The first error says why the job has stopped, and may also keep its plan from being read.
      await this.#outcome
        .listUnreached(stepsOf(this.#steps))
        .catch(nullIf(FaultError))
        .catch(nullIfSystemError);
      if (!(error instanceof UndoFull)) throw error;
      // After the last step, final ACLs may still be left.
      job.add('undoFull', Math.max(1, total - job.view.done));
    }
    await this.#options.afterSteps?.();
    this.#outcome.conclude();
  }

  async #runSteps(): Promise<void> {
    let subtree: DeleteStep[] = [];
    for await (const chunk of stepChunksOf(this.#steps))
      for (const step of chunk) {
        if (step.op === 'none') this.#outcome.leaveOut(step);
        else if (step.op === 'counter') this.#counters.push(step);
        else if (step.op !== 'delete') await this.#queue(step);
        else if (subtree.push(step) >= (subtree[0]?.subtree ?? 1)) {
          await this.#deleteSubtree(subtree);
          subtree = [];
        }
      }
    await this.#flush();
    await this.#runner.inspectParents();
    await this.#finishCreates();
  }

  /** Checks the source of a move before the first copy is made. */
  async #isSourceIntact(): Promise<boolean> {
    const deletes = await this.#allDeletes();
    this.#deleteCount = deletes.length;
    return this.#isIntact(deletes, new Set());
  }

  async #allDeletes(): Promise<DeleteStep[]> {
    const deletes: DeleteStep[] = [];
    for await (const step of stepsOf(this.#steps)) if (step.op === 'delete') deletes.push(step);
    return deletes;
  }

  async #prepareDeletes(first: readonly DeleteStep[]): Promise<void> {
    if (!hasRecord(this.#steps)) return;
    const isAll = first.length === (this.#deleteCount ?? this.#steps.plan.summary.znodes);
    await this.#runner.prepareDeletes(isAll ? first : await this.#allDeletes());
  }

  async #deleteSubtree(steps: readonly DeleteStep[]): Promise<void> {
    if (!this.#isDeleting) {
      await this.#finishCreates();
      this.#isDeleting = true;
      this.#spared = await this.#chooseSpared();
      if (this.#steps.plan.summary.znodes > STEPS_MAX) await this.#maker.testMultiSize();
    }
    const spared = this.#spared;
    const isChecked = steps.length > 1 && spared !== 'all' && !this.#options.isUnseen;
    if (isChecked && !(await this.#isIntact(steps, stepsToCache(steps)))) {
      for (const { path } of steps) this.#runner.checked.delete(path);
      return;
    }
    this.#prepared ??= this.#prepareDeletes(steps);
    await this.#prepared;
    for (const step of steps) {
      if (spared === 'all' || spared.has(step.path)) this.#outcome.spare(step.path, 'sparedUncreated');
      else await this.#queue(step);
    }
  }

  async #chooseSpared(): Promise<SparedPaths> {
    const { spared } = this.#options;
    if (spared !== undefined) return spared([...this.#runner.uncreated, ...this.#maker.refused]);
    return this.#hasCreates && this.#outcome.hasProblems ? 'all' : new Set();
  }

  /**
   * Whether all znodes of a subtree are as planned. If not, reports all of them as left alone.
   * @param cached the steps whose znodes are read whole, and kept for their deletes
   */
  async #isIntact(steps: readonly DeleteStep[], cached: ReadonlySet<DeleteStep>): Promise<boolean> {
    const mark = await this.#maker.sync();
    const obstacles = await inParallel(steps, READS_IN_FLIGHT, async (step): Promise<Obstacle | null> => {
      const { path, expects, bytes } = step;
      const stat = await (cached.has(step) ? this.#readAndCache(step, mark) : this.#maker.stat(path, bytes));
      if (typeof stat === 'string')
        return stat === 'NONODE' && !this.#hasDeleted ? changedObstacle(stat) : null;
      const code = mismatchCode(
        this.#hasDeleted && expects.numChildren !== 0 ? withoutChildren(expects) : expects,
        stat,
      );
      return code === null ? null : changedObstacle(code);
    });
    if (obstacles.every((each) => each === null)) return true;
    for (const [index, { path }] of steps.entries()) {
      const obstacle = obstacles[index];
      if (obstacle) this.#outcome.obstruct(path, obstacle);
      else this.#outcome.spare(path);
    }
    return false;
  }

  async #readAndCache(step: DeleteStep, mark: number): Promise<Stat | Refusal> {
    const node = await this.#maker.read(step);
    if (node === null || node === 'NOAUTH') return node ?? 'NONODE';
    // The last check might not notice a change of a znode whose value is unreadable.
    if (node.value.is === 'known') this.#runner.checked.set(step.path, { node, mark });
    return node.stat;
  }

  async #queue(step: WriteStep): Promise<void> {
    const endsDeletes = this.#isDeleting && step.op !== 'delete';
    // A later step for the same znode expects what the earlier one leaves.
    if (endsDeletes || this.#batch.has(step.path)) await this.#flush();
    if (endsDeletes) this.#isDeleting = false;
    this.#hasCreates ||= step.op === 'create';
    if (this.#maker.isRateLimited) this.#batch.keepSmall();
    this.#batch.add(step);
    if (this.#batch.isFull && !isAtomic(step)) await this.#flush();
  }

  async #flush(): Promise<void> {
    const job = this.#job;
    const steps = this.#batch.take();
    if (steps.length === 0) return;
    const { perSecond } = this.#options;
    if (perSecond !== undefined) {
      // Wait before the check, so that the write follows it at once.
      await delay(Math.max(0, this.#dueMs - performance.now()), undefined, { signal: job.signal });
      this.#dueMs = performance.now() + (steps.length * 1_000) / perSecond;
    }
    await this.#runner.run(steps);
  }

  /** Completes the steps so far: their last batch, the sequence counters and the final ACLs. */
  async #finishCreates(): Promise<void> {
    await this.#flush();
    const counters = this.#counters.filter(({ path }) => !this.#runner.isClosed(path));
    this.#counters = [];
    // An undo can be repeated for what it could not create. The final ACL of the parent might forbid that.
    const isRetried = (path: string): boolean =>
      this.#job.spec.kind === 'undo' && this.#runner.incomplete.has(path);
    await this.#maker.finish(counters, isRetried);
  }
}
