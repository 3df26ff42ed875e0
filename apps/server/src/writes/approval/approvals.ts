import { APPROVAL_MS, type GuardOp, type JobPlan, writtenPaths } from '@vivarium/contract';
import type { EnsembleRules } from '../../auth/access/rules.ts';
import type { Author } from '../../base/author.ts';
import { apiError, asFaultError, faultOf, noRight } from '../../base/faults.ts';
import { type EnsembleAuthorizer, idOf, isToken } from '../../base/principal.ts';
import type { AuditLog } from '../../storage/audit/audit-log.ts';
import type { Job } from '../jobs/job.ts';
import type { JobEffect } from './job-effect.ts';

export interface ApprovalsOptions {
  readonly rules: () => EnsembleRules;
  readonly may: EnsembleAuthorizer;
  readonly audit: AuditLog;
  readonly connection: () => string;
  /** Fixes the job's plan, and returns what it will write. */
  readonly effectOf: (job: Job) => Promise<JobEffect>;
  /** Throws if the job could not run now. */
  readonly permit: (job: Job) => void;
  readonly wallMs: () => number;
  /** Tells subscribers that a job has begun to wait. */
  readonly onWaiting: (job: Job, plan: JobPlan) => void;
  /** Sends an alert when an admin skips the approval by a second person. */
  readonly onAlone: (job: Job, author: Author, reason: string) => void;
}

interface PendingApproval {
  readonly job: Job;
  readonly decide: () => void;
}

/** Holds back jobs that write to whole subtrees until a second person approves them. */
export class Approvals {
  readonly #options: ApprovalsOptions;
  readonly #waiting = new Map<string, PendingApproval>();

  constructor(options: ApprovalsOptions) {
    this.#options = options;
  }

  /**
   * Resolves once the job may write. What is approved is its plan, so znodes that change meanwhile are left alone.
   *
   * @throws APPROVAL_LATE after 30 minutes without approval
   */
  async wait(job: Job): Promise<void> {
    if (!this.#options.rules().needsApproval || writtenPaths(job.spec).length === 0) return;
    const plan = await this.#plan(job);
    let late: ReturnType<typeof setTimeout> | undefined;
    const decision = new Promise<void>((resolve, reject) => {
      this.#waiting.set(job.id, { job, decide: resolve });
      late = setTimeout(() => reject(apiError('APPROVAL_LATE')), APPROVAL_MS);
    });
    try {
      this.#options.onWaiting(job, plan);
      await job.waitFor(faultOf('APPROVAL_NEEDED'), plan, decision);
    } finally {
      clearTimeout(late);
      this.#waiting.delete(job.id);
    }
  }

  /**
   * Approves another person's job. An admin may also approve their own job, by giving a reason in `alone`.
   *
   * @throws NOT_FOUND if the job is not waiting for approval; OWN_PLAN, PERSON_NEEDED, NO_RIGHT, AUTHOR_LOCKED
   */
  async approve(id: string, author: Author, alone: string | null): Promise<void> {
    const { may, rules, onAlone } = this.#options;
    const waiting = this.#waiting.get(id);
    if (waiting === undefined) throw apiError('NOT_FOUND');
    const { job, decide } = waiting;
    if (alone !== null && !may(author, 'admin')) throw noRight('admin');
    if (alone === null && idOf(author) === idOf(job.spec.author)) throw apiError('OWN_PLAN');
    if (rules().isApproverPerson && isToken(author)) throw apiError('PERSON_NEEDED');
    for (const each of writtenPaths(job.spec)) if (!may(author, 'edit', each)) throw noRight('edit');
    if (isLocked(() => this.#options.permit(job))) throw apiError('AUTHOR_LOCKED');
    await this.#decide(id, waiting, () =>
      this.#record(alone === null ? 'approve' : 'goAlone', job, author, alone),
    );
    if (alone !== null) onAlone(job, author, alone);
    decide();
  }

  /**
   * Rejects another person's job. Returns false if the job is the author's own, or is not waiting for approval.
   *
   * @throws AUDIT_FAILED
   */
  async reject(id: string, author: Author): Promise<boolean> {
    const waiting = this.#waiting.get(id);
    if (waiting === undefined || idOf(author) === idOf(waiting.job.spec.author)) return false;
    const { job } = waiting;
    await this.#decide(id, waiting, () => this.#record('reject', job, author, null));
    job.reject(author.who);
    return true;
  }

  /** Records a decision. Nobody else can decide about the job meanwhile. */
  async #decide(id: string, waiting: PendingApproval, record: () => Promise<void>): Promise<void> {
    this.#waiting.delete(id);
    try {
      await record();
    } catch (error) {
      if (waiting.job.isHeld) this.#waiting.set(id, waiting);
      throw error;
    }
  }

  async #plan(job: Job): Promise<JobPlan> {
    const { effectOf, wallMs } = this.#options;
    const { author } = job.spec;
    return {
      ...(await effectOf(job)),
      authorId: idOf(author),
      reason: author.guard?.reason?.trim() || null,
      ticket: author.guard?.ticket?.trim() || null,
      untilMs: wallMs() + APPROVAL_MS,
      paths: [...writtenPaths(job.spec)],
    };
  }

  async #record(op: GuardOp, { id, spec }: Job, { who, from }: Author, alone: string | null): Promise<void> {
    const { audit, connection } = this.#options;
    const why = alone === null ? {} : { reason: alone };
    const seq = await audit.beginGuard({
      who,
      from,
      connection: connection(),
      op,
      about: spec.path,
      job: id,
      ...why,
    });
    await audit.end([[seq, 'ok']]);
  }
}

/** Whether only an unlock is missing, which the author can renew. Any other refusal ends the job after its approval. */
function isLocked(permit: () => void): boolean {
  try {
    permit();
    return false;
  } catch (error) {
    return asFaultError(error).fault.code === 'LOCKED';
  }
}
