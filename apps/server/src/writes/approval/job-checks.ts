import { type JobView, writtenPaths } from '@vivarium/contract';
import type { PastTree } from '@vivarium/observe';
import { type MaskDeps, requireReveal } from '../../auth/access/masks.ts';
import { isMovedUnder, isUnmaskedByRestore } from '../../auth/access/past-rules.ts';
import { apiError } from '../../base/faults.ts';
import type { GuardedWrites } from '../guard/guarded-writes.ts';
import type { EnsembleHandles } from '../jobs/ensemble-handles.ts';
import type { Job } from '../jobs/job.ts';
import { permitMoments } from '../jobs/job-moment.ts';
import type { JobGate } from '../jobs/job-runner.ts';
import type { JobSpec } from '../jobs/job-spec.ts';
import { pastNodes } from '../plans/past-nodes.ts';
import { requireConfirmed } from '../znodes/write-limits.ts';
import type { Approvals } from './approvals.ts';

export interface JobChecksOptions extends MaskDeps {
  readonly writes: GuardedWrites;
  readonly approvals: Approvals;
  readonly ensembleHandles: EnsembleHandles;
  readonly pastAt: (at: string) => Promise<PastTree>;
  readonly permitPlanned: (spec: JobSpec, resumedId?: string) => Promise<void>;
  readonly uncheckedMembersOf: (spec: JobSpec, resumedId?: string) => Promise<string[] | null>;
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
    if (!written.every((each) => may(author, 'edit', each))) throw apiError('NO_RIGHT', { about: 'edit' });
    // A request confirms one protected path. An undo skips the znodes below any other, and can be repeated for them.
    const requested = kind === 'edit' ? written : writtenPaths({ kind, path, target });
    const confirmed = kind === 'undo' ? written.slice(0, 1) : requested;
    for (const each of confirmed) writes.permitPath(each, author);
    // The preview of a copy stores the data of its source.
    const plansCopy = kind === 'copyPlan' && target !== null;
    if (plansCopy && !may(author, 'edit', target)) throw apiError('NO_RIGHT', { about: 'edit' });
    if (kind !== 'copy' && kind !== 'move' && !plansCopy) return;
    const { paths = [path] } = body;
    // The planner refuses the masked znodes that it finds below these.
    const source = ensembleHandles.sourceOf(spec);
    requireReveal(source.may(author, 'reveal') || !paths.some(source.rules().isMasked));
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
      if (nodes.some((node) => isUnmaskedByRestore(rules, node.path)))
        throw apiError('NO_RIGHT', { about: 'reveal' });
  }

  /**
   * Refuses a job whose plan would make masked values visible, or overwrite what an application needs.
   *
   * @throws MASK_NEEDED, UNMASKS, NO_RIGHT, HARMS_APPLICATION
   */
  permitExposure(spec: JobSpec, resumed?: JobView): Promise<void> {
    return this.#options.permitPlanned(spec, resumed?.id);
  }

  /**
   * Requires the confirmation of a job's large writes before its first write. Each is checked again when it is sent.
   *
   * @throws LIMIT_UNKNOWN
   */
  async permitSize(spec: JobSpec, resumed?: JobView): Promise<void> {
    const planned = await this.#options.uncheckedMembersOf(spec, resumed?.id);
    // The write that stopped the job may not be in its plan, such as that of a parent which a server has removed.
    const stoppedBy = resumed?.fault?.code === 'LIMIT_UNKNOWN' ? resumed.fault.about?.split(', ') : undefined;
    requireConfirmed(planned ?? stoppedBy ?? [], spec.author);
  }

  /**
   * Resolves once a job that has started may do its work. Rights and masks may change while it waits for approval, so
   * all checks are repeated afterwards.
   *
   * @throws the errors of `permit`, `permitRestored` and `Approvals.wait`
   */
  async admit(job: Job): Promise<void> {
    await this.#options.approvals.wait(job);
    this.permit(job.spec);
    await this.permitRestored(job.spec);
  }
}
