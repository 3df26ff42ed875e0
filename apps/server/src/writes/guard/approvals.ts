import { createHash } from 'node:crypto';
import { APPROVAL_MS, type JobKind } from '@vivarium/contract';
import type { EnsembleRules } from '../../auth/access/rules.ts';
import type { Author } from '../../base/author.ts';
import { faultOf, refuse } from '../../base/faults.ts';
import { idOf, type MayHere } from '../../base/principal.ts';
import type { AuditLog } from '../../storage/audit/audit-log.ts';
import type { Job } from '../jobs/job.ts';

/** Job kinds that write to whole subtrees. Undo needs no approval, because it restores the previous state. */
const SUBTREE_KINDS: readonly JobKind[] = ['delete', 'copy', 'move', 'acl', 'import', 'restore'];

export interface ApprovalsOptions {
  readonly rules: () => EnsembleRules;
  readonly may: MayHere;
  readonly audit: AuditLog;
  readonly connection: string;
  /** Returns a digest of the znodes that the job affects. Used to detect changes while the job waits for approval. */
  readonly digestOf: (job: Job, path: string) => Promise<string>;
  /** Sends an alert when an admin skips the approval by a second person. */
  readonly onAlone: (job: Job, author: Author, reason: string) => void;
}

interface Waiting {
  readonly job: Job;
  readonly decide: () => void;
}

/** Holds back jobs that write to whole subtrees until a second person approves them. */
export class Approvals {
  readonly #options: ApprovalsOptions;
  readonly #waiting = new Map<string, Waiting>();

  constructor(options: ApprovalsOptions) {
    this.#options = options;
  }

  /**
   * Resolves once the job may write.
   *
   * @throws APPROVAL_LATE after 30 minutes without approval; SUBTREE_CHANGED if the job's znodes changed while it
   * waited
   */
  async wait(job: Job): Promise<void> {
    if (!this.#options.rules().needsApproval || !SUBTREE_KINDS.includes(job.spec.kind)) return;
    const before = await this.#digest(job);
    let late: ReturnType<typeof setTimeout> | undefined;
    const decision = new Promise<void>((resolve, reject) => {
      this.#waiting.set(job.id, { job, decide: resolve });
      late = setTimeout(() => reject(refuse('APPROVAL_LATE')), APPROVAL_MS);
    });
    try {
      await job.waitFor(faultOf('APPROVAL_NEEDED'), decision);
    } finally {
      clearTimeout(late);
      this.#waiting.delete(job.id);
    }
    if ((await this.#digest(job)) !== before) throw refuse('SUBTREE_CHANGED');
  }

  /**
   * Approves another person's job. An admin may also approve their own job, by giving a reason in `alone`.
   *
   * @throws NOT_FOUND if the job is not waiting for approval; OWN_PLAN, NO_RIGHT
   */
  async approve(id: string, author: Author, alone: string | null): Promise<void> {
    const { may, onAlone } = this.#options;
    const waiting = this.#waiting.get(id);
    if (waiting === undefined) throw refuse('NOT_FOUND');
    const { job, decide } = waiting;
    const { path, target } = job.spec;
    if (alone !== null && !may(author, 'admin')) throw refuse('NO_RIGHT', { about: 'admin' });
    if (alone === null && idOf(author) === idOf(job.spec.author)) throw refuse('OWN_PLAN');
    for (const each of target === null ? [path] : [path, target])
      if (!may(author, 'edit', each)) throw refuse('NO_RIGHT', { about: 'edit' });
    await this.#record(job, author, alone);
    if (alone !== null) onAlone(job, author, alone);
    decide();
  }

  async #record({ id, spec }: Job, { who, from }: Author, alone: string | null): Promise<void> {
    const { audit, connection } = this.#options;
    const op = alone === null ? 'approve' : 'goAlone';
    const why = alone === null ? {} : { reason: alone };
    const seq = await audit.beginGuard({ who, from, connection, op, about: spec.path, job: id, ...why });
    await audit.end([[seq, 'ok']]).catch(() => undefined);
  }

  async #digest(job: Job): Promise<string> {
    const { path, target } = job.spec;
    const digest = createHash('sha256');
    for (const each of target === null ? [path] : [path, target])
      digest.update(await this.#options.digestOf(job, each));
    return digest.digest('hex');
  }
}
