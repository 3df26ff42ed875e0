import type { WritingJob } from '@vivarium/contract';
import { parentOf, type Stat } from '@vivarium/jute';
import { visibilityOf } from '../../auth/access/visibility.ts';
import { noRight } from '../../base/faults.ts';
import { orNull } from '../../tree/tree-reader.ts';
import type { Job } from '../jobs/job.ts';
import type { JobContext } from '../jobs/job-context.ts';
import type { CurrentNode, CurrentNodeResult } from '../plans/current-node.ts';
import { overwrites, readSinceMs } from '../plans/plan-of-job.ts';
import {
  type ChangeStep,
  type CreateStep,
  type DeleteStep,
  isAtomic,
  isCheck,
  mismatchCode,
  type WriteStep,
} from '../plans/step.ts';
import type { UndoLedger } from '../undo/undo-ledger.ts';
import { ROLLED_BACK } from './atomic-writes.ts';
import { BusySubtree } from './busy-subtree.ts';
import type { CheckedNode } from './checked-nodes.ts';
import { EmptiedParents } from './emptied-parents.ts';
import {
  changedObstacle,
  evaluateStep,
  failedObstacle,
  hasAcl,
  type Obstacle,
  type StepVerdict,
} from './evaluate-step.ts';
import { WRITES_AT_ONCE } from './job-writes.ts';
import { NewParents } from './new-parents.ts';
import { ReapedParents } from './reaped-parents.ts';
import type { StepResults } from './step-results.ts';
import { dataWrite, deleteWrite, isIrreversible } from './step-writes.ts';
import type { TreeMaker } from './tree-maker.ts';
import type { JobWritten } from './write-tracker.ts';

/** The answers with which a server says that a znode is no longer as it was read. */
const CHANGES = ['BADVERSION', 'RECREATED', 'NODEEXISTS', 'NOTEMPTY', 'NONODE'];

/** A step with its znode as it was just read. */
interface StepWithNode<Step extends WriteStep = WriteStep> {
  readonly step: Step;
  readonly now: CurrentNodeResult;
  /** The mark of `OtherWrites` before the read. */
  readonly mark: number;
  readonly verdict: StepVerdict;
}

/** A change or a delete that is due. */
interface DueStep<Step extends WriteStep> {
  readonly step: Step;
  readonly now: CurrentNode;
  readonly mark: number;
  readonly data?: boolean;
  readonly acl?: boolean;
}

/** Carries out batches of steps: reads their znodes, and writes those that are still as the plan expects. */
export class StepRunner {
  readonly #job: Job<WritingJob>;
  readonly #context: JobContext;
  readonly #ledger: UndoLedger;
  readonly #maker: TreeMaker;
  readonly #outcome: StepResults;
  readonly #newParents = new NewParents();
  readonly #emptied: EmptiedParents;
  readonly #reaped: ReapedParents;
  readonly #busy: BusySubtree | null;
  /** Znodes below which nothing may be created, and the obstacle for their children. */
  readonly #closed = new Map<string, Obstacle>();
  /** Znodes that keep a child because its delete failed. */
  readonly #occupied = new Set<string>();
  /** Znodes that keep a child because another client has changed it or one of its descendants. */
  readonly #aboveChanged = new Set<string>();
  /** The changes of an undo that a quota has refused in this batch; null during their second attempt. */
  #overQuota: ChangeStep[] | null = [];
  /** Znodes that the check of their subtree has read, until their deletes take them. */
  readonly checked = new Map<string, CheckedNode>();
  /** Parents of the znodes that could not be created and are still missing. */
  readonly incomplete = new Set<string>();
  /** Znodes that could not be created as planned. */
  readonly uncreated = new Set<string>();

  /** @param isUnseen whether deletes are repeated for znodes that have changed */
  constructor(
    job: Job<WritingJob>,
    context: JobContext,
    ledger: UndoLedger,
    maker: TreeMaker,
    outcome: StepResults,
    isUnseen = false,
    parents: readonly CreateStep[] = [],
  ) {
    this.#job = job;
    this.#context = context;
    this.#ledger = ledger;
    this.#maker = maker;
    this.#outcome = outcome;
    this.#emptied = new EmptiedParents(ledger);
    this.#reaped = new ReapedParents(job, maker, parents);
    this.#busy = isUnseen ? new BusySubtree(job, (path) => maker.children(path)) : null;
  }

  /** Reads what the undo needs if a server removes a znode that these deletes empty. */
  prepareDeletes(all: readonly DeleteStep[]): Promise<void> {
    return this.#emptied.learn(all, this.#maker, this.checked);
  }

  /** Finds the parents that an earlier run of an undo has created but not finished. */
  inspectParents(): Promise<void> {
    return this.#reaped.inspectRest();
  }

  /** Whether the plan's znode at a path is missing, or is another client's. */
  isClosed(path: string): boolean {
    return this.#closed.has(path);
  }

  /** Carries out a batch in which no path occurs twice. */
  async run(steps: readonly WriteStep[]): Promise<void> {
    await this.#write(await this.#evaluate(steps));
    await this.#retryOverQuota();
    await this.#emptied.store();
    const again = (await this.#busy?.takeSteps()) ?? [];
    while (again.length > 0) await this.run(again.splice(0, WRITES_AT_ONCE));
  }

  /** Servers judge a write by the committed usage, so the rest of its batch may have freed its space only now. */
  async #retryOverQuota(): Promise<void> {
    const steps = this.#overQuota ?? [];
    if (steps.length === 0) return;
    this.#overQuota = null;
    await this.#write(await this.#evaluate(steps));
    this.#overQuota = [];
  }

  async #evaluate(steps: readonly WriteStep[]): Promise<StepWithNode[]> {
    const { id, author, spec } = this.#job;
    // Since the plan was made, the author may have lost a right at the source, or the source may have been masked.
    const since = { sinceMs: readSinceMs(id, spec), exceptJob: id };
    const { hides } = visibilityOf(this.#context.ensembleHandles.sourceOf(spec), author, since);
    if (steps.some((step) => step.op === 'create' && step.from && hides(step.from))) throw noRight('reveal');
    await this.#maker.learnIdentities(steps);
    const mark = await this.#maker.sync();
    const parents = new Map<string, Promise<CurrentNodeResult>>();
    const missing = await this.#newParents.stillMissing(steps, (path) => this.#maker.stat(path).then(orNull));
    const evaluated = steps.map(async (step): Promise<StepWithNode> => {
      const checked = this.#takeChecked(step, mark);
      if (checked !== undefined)
        return { step, now: checked.node, mark: checked.mark, verdict: this.#verdictOf(step, checked.node) };
      const now = missing.has(step.path) ? null : await this.#maker.read(step);
      const verdict = this.#verdictOf(step, now);
      if (verdict.is !== 'due' || step.op !== 'create' || step.parent === undefined)
        return { step, now, mark, verdict };
      const path = parentOf(step.path);
      if (!parents.has(path)) parents.set(path, this.#maker.readAcl(path));
      const parent = await parents.get(path);
      const isSame =
        parent === 'NOAUTH' || (parent != null && mismatchCode(step.parent, parent.stat) === null);
      return { step, now, mark, verdict: isSame ? verdict : changedObstacle('PARENT_CHANGED') };
    });
    return Promise.all(evaluated);
  }

  /**
   * Returns a znode as the check of its subtree has read it. The last check before the delete notices any change of a
   * leaf, but not of a parent's sequence counter, so a parent is read again once somebody else has written.
   */
  #takeChecked(step: WriteStep, mark: number): CheckedNode | undefined {
    const checked = this.checked.get(step.path);
    this.checked.delete(step.path);
    if (step.op !== 'delete' || checked === undefined) return undefined;
    return checked.mark === mark || step.expects.numChildren === 0 ? checked : undefined;
  }

  /** Writes what is due of a judged batch. Changes come first, because a new ACL may permit the creates. */
  async #write(batch: readonly StepWithNode[]): Promise<void> {
    const changes: DueStep<ChangeStep>[] = [];
    const creates: CreateStep[] = [];
    const deletes: DueStep<DeleteStep>[] = [];
    const isRefused = batch.some(({ step, verdict }) => isAtomic(step) && 'code' in verdict);
    for (const { step, now, mark, verdict: stepVerdict } of batch) {
      const verdict =
        (step.op === 'create' ? this.#closed.get(parentOf(step.path)) : undefined) ?? stepVerdict;
      if (verdict.is !== 'due') this.#conclude(step, now, verdict);
      else if (isRefused) this.#outcome.spare(step.path);
      else if (step.op === 'create') creates.push(step);
      else if (now !== null && now !== 'NOAUTH') {
        if (step.op === 'delete') deletes.push({ step, now, mark });
        else changes.push({ step, now, mark, ...verdict });
      }
    }
    await this.#emptied.store();
    await this.#change(changes);
    await this.#create(creates);
    await this.#delete(deletes);
  }

  #verdictOf(step: WriteStep, current: CurrentNodeResult): StepVerdict {
    const { author, spec } = this.#job;
    if (step.op === 'create' && current === null && this.#ledger.createdEarlier(step.path))
      return changedObstacle('NONODE');
    // A resumed job may compare what it has written itself, and an undo compares no value of the user's.
    const isOwn =
      current !== null && current !== 'NOAUTH' && this.#ledger.wroteEarlier(step.path, current.stat.version);
    const mayCompare = isOwn || spec.kind === 'undo' || !this.#context.visibilityOf(author).hides(step.path);
    const verdict = evaluateStep(step, current, mayCompare, this.#maker.us);
    if (verdict.is !== 'due' || current === null || current === 'NOAUTH') return verdict;
    // An undo destroys only what its job wrote.
    const isAccepted = spec.kind === 'undo' || step.warnings?.includes('noUndo') === true;
    return isAccepted || !isIrreversible(step, current) ? verdict : failedObstacle('NOAUTH');
  }

  async #change(all: readonly DueStep<ChangeStep>[]): Promise<void> {
    const refused = new Map<ChangeStep, Obstacle>();
    const note = (due: readonly DueStep<ChangeStep>[], results: readonly JobWritten<Stat>[]): void => {
      for (const [index, { step, now }] of due.entries()) {
        const result = results[index] ?? { code: 'INTERNAL' };
        if ('code' in result) refused.set(step, obstacleOf(result.code));
        // Servers compare only versions, so they accept a write to a znode that was replaced after the last read.
        else if (result.value.czxid !== now.stat.czxid)
          refused.set(step, failedObstacle('REPLACED_WHILE_WRITTEN'));
      }
    };
    const withData = all.filter(({ data }) => data);
    const writes = withData.map(({ step, now }) => dataWrite(step, now));
    note(withData, await this.#maker.send(writes));
    const withAcl = all.filter(({ acl, step }) => acl && !refused.has(step));
    const conclude = (due: readonly DueStep<ChangeStep>[]): void => {
      for (const { step, now } of due) this.#conclude(step, now, refused.get(step) ?? 'written');
    };
    // A cancel can end the job before the ACLs are sent.
    conclude(all.filter(({ acl, step }) => !acl || refused.has(step)));
    try {
      note(withAcl, await this.#maker.setAcls(withAcl));
    } catch (error) {
      // These znodes got their values before the job stopped.
      for (const { data, step } of withAcl) if (data) this.#job.doubt(step.path);
      throw error;
    }
    conclude(withAcl);
  }

  async #create(steps: readonly CreateStep[]): Promise<void> {
    const results = await this.#reaped.create(steps);
    const refused = new Map<CreateStep, string>();
    for (const [index, step] of steps.entries()) {
      const result = results[index] ?? { code: 'INTERNAL' };
      if ('value' in result) {
        this.#newParents.created(step, result.value);
        this.#conclude(step, null, 'written');
      } else refused.set(step, result.code);
    }
    // These come last, because a cancelled job stops at its next read.
    for (const [step, code] of refused) {
      if (code === 'NONODE')
        this.#conclude(
          step,
          null,
          this.#closed.get(parentOf(step.path)) ?? changedObstacle('PARENT_CHANGED'),
        );
      else if (code !== 'NODEEXISTS') this.#conclude(step, null, failedObstacle(code));
      else {
        // The znode has appeared since it was read, possibly through an earlier attempt whose reply was lost.
        const current = await this.#maker.read(step);
        const verdict = this.#verdictOf(step, current);
        this.#conclude(step, current, verdict.is === 'due' ? changedObstacle('NODEEXISTS') : verdict);
      }
    }
  }

  async #delete(all: readonly DueStep<DeleteStep>[]): Promise<void> {
    const writes = all.map(({ step, now, mark }) =>
      Object.assign(deleteWrite(step.path, now, step.expects.numChildren === 0), { mark }),
    );
    const results = await this.#maker.sendDeletes(this.#emptied.withParents(writes));
    for (const [index, { step, now }] of all.entries()) {
      const result = results[index] ?? { code: 'INTERNAL' };
      if ('value' in result) {
        this.#emptied.deleted(step.path);
        this.#conclude(step, now, 'written');
      } else if (result.code === 'NONODE') this.#conclude(step, now, { is: 'gone' });
      else {
        const isExplained =
          result.code === 'NOTEMPTY' && (this.#occupied.has(step.path) || now.value.is !== 'known');
        this.#conclude(step, now, isExplained ? failedObstacle(result.code) : obstacleOf(result.code));
      }
    }
  }

  #conclude(
    step: WriteStep,
    current: CurrentNodeResult,
    result: Exclude<StepVerdict, { is: 'due' }> | 'written',
  ): void {
    if (result === 'written') this.#outcome.settle(step, result);
    else if ('code' in result && result.code === ROLLED_BACK) this.#outcome.spare(step.path);
    else if ('code' in result) this.#obstruct(step, current, result);
    else {
      if (result.is === 'gone') this.#emptied.gone(step.path);
      if (step.op !== 'delete' && current !== null && current !== 'NOAUTH' && current.isUnfinished)
        this.#maker.finishLater(step, current.stat);
      this.#outcome.settle(step, result.is);
    }
  }

  #obstruct(step: WriteStep, current: CurrentNodeResult, obstacle: Obstacle): void {
    if (this.#busy?.retry(step.path, obstacle)) return;
    const isUndoOverQuota = this.#job.spec.kind === 'undo' && obstacle.code === 'QUOTAEXCEEDED';
    if (isUndoOverQuota && step.op === 'change' && !isAtomic(step) && this.#overQuota !== null) {
      this.#overQuota.push(step);
      return;
    }
    if (step.op === 'delete' && obstacle.is === 'changed') {
      this.#aboveChanged.add(parentOf(step.path));
      if (obstacle.code === 'NOTEMPTY' && this.#aboveChanged.has(step.path)) {
        this.#outcome.keepParent(step.path);
        return;
      }
    }
    // An import that does not overwrite asks only that the znode exists.
    if (isCheck(step) && current !== null && !overwrites(this.#job.spec))
      this.#outcome.leaveOut({ op: 'none', what: 'kept', path: step.path, detail: 'change' });
    else this.#outcome.obstruct(step.path, obstacle);
    if (step.op === 'delete' && obstacle.is === 'failed') this.#occupied.add(parentOf(step.path));
    if (step.op !== 'create') return;
    this.uncreated.add(step.path);
    if (current === null) this.incomplete.add(parentOf(step.path));
    if (!this.#mayEnter(step, current))
      this.#closed.set(
        step.path,
        obstacle.is === 'changed' ? changedObstacle('PARENT_CHANGED') : failedObstacle('NONODE'),
      );
  }

  /**
   * Whether children may be created below a znode that another client has created instead of the job. A copy stays
   * out of it, except for the children that were sent in one batch with their parent. An import or a restore needs the
   * planned ACL, with which it compared the children's.
   */
  #mayEnter(step: CreateStep, current: CurrentNodeResult): boolean {
    const { kind } = this.#job.spec;
    if (current === null || current === 'NOAUTH' || kind === 'copy' || kind === 'move') return false;
    return (
      !this.#closed.has(parentOf(step.path)) && (kind === 'undo' || hasAcl(current, step.acl, this.#maker.us))
    );
  }
}

function obstacleOf(code: string): Obstacle {
  return CHANGES.includes(code) ? changedObstacle(code) : failedObstacle(code);
}
