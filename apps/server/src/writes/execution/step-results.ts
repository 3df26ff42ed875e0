import { FAULT_TEXTS, type FaultCode, type Limit, skipCountOf, type WritingJob } from '@vivarium/contract';
import { apiError, type FaultError, tooLarge } from '../../base/faults.ts';
import type { Job } from '../jobs/job.ts';
import { RESULT_NAMES, type ResultNames } from '../jobs/job-counts.ts';
import { mayPrune } from '../jobs/job-spec.ts';
import { isAboutZnode } from '../plans/plan-draft.ts';
import { overwrites } from '../plans/plan-of-job.ts';
import { isCheck, type LeftOut, type PlannedStep, type WriteStep } from '../plans/step.ts';
import { changedObstacle, failedObstacle, type Obstacle } from './evaluate-step.ts';

/** Counts and lists what became of a plan's steps, and decides how the job ends. */
export class StepResults {
  readonly #job: Job<WritingJob>;
  readonly #names: ResultNames;
  readonly #onSettled: (step: WriteStep) => void;
  /** For an import, which names every write that it has not made: the znodes whose result is known. */
  readonly #reached: Set<string> | null;
  #settled = 0;
  /** Whether the plan lacks something that was asked for, although no write has failed. */
  #isIncomplete = false;
  /** The first reason other than a changed znode. */
  #failure: string | null = null;

  /** @param onSettled is told each step whose znode is now as planned */
  constructor(job: Job<WritingJob>, onSettled: (step: WriteStep) => void) {
    this.#job = job;
    this.#names = RESULT_NAMES[job.spec.kind];
    this.#onSettled = onSettled;
    this.#reached = job.spec.kind === 'import' ? new Set() : null;
    job.names(...this.#names.all);
  }

  /** Whether anything has been left undone so far. */
  get hasProblems(): boolean {
    return (['failed', 'changedSince', 'undoFull'] as const).some((name) => this.#job.counted(name) > 0);
  }

  settle(step: WriteStep, how: 'written' | 'same' | 'gone'): void {
    if (!isCheck(step)) {
      this.#settled += 1;
      this.#reached?.add(step.path);
    }
    const name = { written: this.#names[step.op], gone: this.#names.gone ?? 'gone', same: 'same' as const }[
      how
    ];
    if (name !== undefined) this.#job.add(name);
    if (how === 'gone' && this.#job.spec.kind === 'cleanup') this.#job.item(how, step.path);
    this.#onSettled(step);
    this.#job.advance(1);
  }

  obstruct(path: string, { is, code }: Obstacle): void {
    const job = this.#job;
    this.#reached?.add(path);
    if (is === 'changed') job.add('changedSince');
    else this.#failure ??= code;
    // A changed znode also counts as `failed`, which programs check. Only a clean-up expects that some znodes come
    // into use again, so there it is no failure.
    const what = is === 'changed' && job.spec.kind === 'cleanup' ? 'changedSince' : 'failed';
    if (what === 'failed') job.add(what);
    job.item(what, path, { detail: code });
    job.advance(1);
  }

  /** Counts a znode that stays because of what happened to others. */
  spare(path: string, why: 'sparedSubtree' | 'sparedUncreated' = 'sparedSubtree'): void {
    const job = this.#job;
    if (job.spec.kind === 'cleanup') {
      this.obstruct(path, changedObstacle('SUBTREE_CHANGED'));
      return;
    }
    if (mayPrune(job.spec)) {
      this.#reached?.add(path);
      this.#isIncomplete = true;
      this.#listNotWritten(path, why);
    } else job.add('kept');
    job.advance(1);
  }

  /** Counts a znode that stays only because a descendant has changed since the plan. */
  keepParent(path: string): void {
    if (mayPrune(this.#job.spec)) {
      this.spare(path);
      return;
    }
    this.#job.add('keptParents');
    this.#job.item('kept', path, { detail: 'pruneParent' });
    this.#job.advance(1);
  }

  /** Lists the writes that an import has not reached, because it has stopped. */
  async listUnreached(steps: AsyncIterable<PlannedStep>): Promise<void> {
    const reached = this.#reached;
    if (reached === null) return;
    for await (const step of steps) {
      const isWrite = step.op !== 'none' && step.op !== 'counter' && !isCheck(step);
      if (isWrite && !reached.has(step.path) && !this.#job.isInDoubt(step.path))
        this.#listNotWritten(step.path, 'notReached');
    }
  }

  #listNotWritten(path: string, detail: string): void {
    this.#job.add('notWritten');
    this.#job.item('notWritten', path, { detail });
  }

  leaveOut(step: LeftOut): void {
    const { what, path, detail } = step;
    if (what === 'failed' || what === 'hidden') {
      this.obstruct(
        path,
        detail === 'SUBTREE_CHANGED' ? changedObstacle(detail) : failedObstacle(detail ?? ''),
      );
      return;
    }
    // A move starts only once the user has accepted what it loses.
    if (what === 'countersLost' && this.#job.spec.kind !== 'move') this.#isIncomplete = true;
    if (what === 'conflict' && overwrites(this.#job.spec)) this.#isIncomplete = true;
    const name = what === 'conflict' ? 'kept' : what;
    this.#job.add(name);
    const reason = skipCountOf(what, detail);
    if (reason !== undefined) this.#job.add(reason);
    this.#job.item(name, path, { detail: what === 'conflict' ? what : detail });
    if (isAboutZnode(step)) this.#job.advance(1);
  }

  /**
   * Marks a job that has left something as partly done. Its state is still `done`, because programs wait for that state.
   *
   * @throws the reason if it has achieved nothing
   */
  conclude(): void {
    if (this.hasProblems && this.#settled === 0 && this.#job.counted('counterSteps') === 0)
      throw this.#reason();
    if (this.hasProblems || this.#isIncomplete) this.#job.endsPartly();
  }

  #reason(): FaultError {
    const hasChanged = this.#job.counted('changedSince') > 0;
    const failure = this.#failure ?? (hasChanged ? 'SUBTREE_CHANGED' : this.#job.items.at(-1)?.detail);
    const [code = '', limit] = failure?.split(' ') ?? [];
    if (code === 'TOO_LARGE') return tooLarge(limit as Limit);
    return apiError(Object.hasOwn(FAULT_TEXTS, code) ? (code as FaultCode) : 'NOTHING_WRITTEN');
  }
}
