import { isReadOnlyJob, type JobView, writtenPaths } from '@vivarium/contract';
import type { PastTree } from '@vivarium/observe';
import type { MaskDeps } from '../../auth/access/masks.ts';
import { isMovedUnder, isUnmaskedByRestore } from '../../auth/access/past-rules.ts';
import { requireReveal } from '../../auth/access/visibility.ts';
import { apiError, noRight } from '../../base/faults.ts';
import { type ChangeFacts, requireConfirmed } from '../guard/confirmations.ts';
import type { GuardedWrites } from '../guard/guarded-writes.ts';
import type { HarmCheck, TouchedPaths } from '../guard/harm-check.ts';
import type { EnsembleHandles } from '../jobs/ensemble-handles.ts';
import type { Job } from '../jobs/job.ts';
import { permitMoments } from '../jobs/job-moment.ts';
import type { JobGate } from '../jobs/job-runner.ts';
import { type JobSpec, previewOf } from '../jobs/job-spec.ts';
import type { JobTurns } from '../jobs/job-turns.ts';
import { hasWritten, isOvertaken, isStillNeeded } from '../plans/overtaken-import.ts';
import { pastNodes } from '../plans/past-nodes.ts';
import type { Approvals } from './approvals.ts';

/** The results of reading a job's request and plan before it starts. */
export type PlanFindings = Pick<ChangeFacts, 'unmasked' | 'uncheckedMembers'> & {
  readonly touched: TouchedPaths;
};

export interface JobChecksOptions extends MaskDeps {
  readonly writes: GuardedWrites;
  readonly approvals: Approvals;
  readonly turns: JobTurns;
  /** Gives a job the plan of its preview. */
  readonly adoptPlan: (job: Job) => Promise<unknown>;
  readonly ensembleHandles: EnsembleHandles;
  readonly pastAt: (at: string) => Promise<PastTree>;
  readonly findHarm: HarmCheck;
  /** @throws if the plan would make masked values visible */
  readonly checkPlanned: (spec: JobSpec, resumedId?: string) => Promise<PlanFindings>;
}

/** Decides whether a job may run. `JobRunner` asks at each start, at each resume, and again after an approval. */
export class JobChecks implements JobGate {
  readonly #options: JobChecksOptions;

  constructor(options: JobChecksOptions) {
    this.#options = options;
  }

  /**
   * Checks a job against the rights that its author has at this moment, the masks and the safe mode.
   *
   * @throws the errors of `GuardedWrites.permit`
   */
  permit(spec: JobSpec): void {
    const { may, writes, ensembleHandles } = this.#options;
    const { kind, path, target, author, body } = spec;
    permitMoments(may, author, body);
    const written = writtenPaths(spec);
    if (!written.every((each) => may(author, 'edit', each)) && !writes.isViewerRehearsal(author))
      throw noRight('edit');
    // A request confirms one protected path. An undo skips the znodes below any other, and can be repeated for them.
    const requested = kind === 'edit' ? written : writtenPaths({ kind, path, target });
    const confirmed = kind === 'undo' ? written.slice(0, 1) : requested;
    for (const each of confirmed) writes.permitPath(each, author);
    // The preview of a copy stores the data of its source.
    const plansCopy = kind === 'copyPlan' && target !== null;
    if (plansCopy && !may(author, 'edit', target)) throw noRight('edit');
    if (kind !== 'copy' && kind !== 'move' && !plansCopy) return;
    const { paths = [path] } = body;
    // The planner refuses the masked znodes that it finds below these.
    const source = ensembleHandles.sourceOf(spec);
    requireReveal(source.may(author, 'reveal') || !paths.some(source.rules().hasMask));
  }

  /**
   * Refuses a restore without the right `reveal` if one of its znodes was moved below a mask from a path without one.
   *
   * @throws NO_RIGHT; PAST_NOT_KEPT, NONODE
   */
  async permitRestored({ kind, path, author, body }: JobSpec): Promise<void> {
    const { may, pastAt } = this.#options;
    if ((kind !== 'restore' && kind !== 'restorePlan') || may(author, 'reveal')) return;
    const rules = this.#options.rules();
    if (!isMovedUnder(rules, 'masksBelow', path)) return;
    const { at, below } = body;
    for await (const nodes of pastNodes(await pastAt(at), path, below))
      if (nodes.some((node) => isUnmaskedByRestore(rules, node.path))) throw noRight('reveal');
  }

  /**
   * Refuses a job that would make masked values visible, or that lacks a confirmation. Each large write is checked again
   * when it is sent.
   *
   * @throws MASK_NEEDED, NO_RIGHT, and the errors of `requireConfirmed`
   */
  async permitWrites(spec: JobSpec, known?: ChangeFacts, resumed?: JobView): Promise<void> {
    const { checkPlanned, findHarm, turns, writes } = this.#options;
    const { author, body } = spec;
    // An import that was stopped before its first write has waited as much as one in the queue.
    const isUnbegun = spec.kind === 'import' && resumed !== undefined && !hasWritten(resumed);
    if (isUnbegun && (await isOvertaken({ id: resumed.id, spec }, turns))) throw apiError('TARGET_CHANGED');
    const { touched, ...planned } = await checkPlanned(spec, resumed?.id);
    const harm = await findHarm(touched, author);
    if (harm.path !== undefined) writes.permit(harm.path, author);
    // The write that stopped the job may not be in its plan, such as that of a parent which a server has removed.
    const stoppedBy = resumed?.fault?.confirmations?.find(({ code }) => code === 'LIMIT_UNKNOWN');
    const uncheckedMembers = planned.uncheckedMembers ?? stoppedBy?.names;
    // The typed name and `ephemeralsToo` are in the body.
    requireConfirmed({ ...known, ...planned, ...harm, uncheckedMembers }, { ...body, ...author.guard });
  }

  /**
   * Resolves once a job that has started may do its work. Rights and masks may change while it waits for approval or
   * for its turn, so all checks are repeated afterwards.
   *
   * @throws TARGET_CHANGED, and the errors of `permit`, `permitRestored` and `Approvals.wait`
   */
  async admit(job: Job): Promise<void> {
    const { approvals, turns, adoptPlan } = this.#options;
    const { spec } = job;
    await approvals.wait(job);
    // A job shows its plan while it waits. One without a preview plans only in its turn, to see the current tree.
    if (!isReadOnlyJob(spec.kind) && previewOf(spec) !== undefined) await adoptPlan(job);
    const hasWaited = (await turns.take(job)) || job.view.approvedAtMs !== undefined;
    this.permit(spec);
    await this.permitRestored(spec);
    // Pruning promises the whole target, so it must not mix two sources even if the other job has just missed it.
    const needsCurrentPlan = spec.kind === 'import' && (hasWaited || spec.body.prunedTo !== undefined);
    if (needsCurrentPlan && (await isOvertaken(job, turns))) throw apiError('TARGET_CHANGED');
  }

  release(job: Job): void {
    this.#options.turns.release(job);
  }

  needs(ended: JobView): boolean {
    return isStillNeeded(ended, this.#options.turns);
  }
}
