import { randomBytes } from 'node:crypto';
import { mkdir, readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import {
  isReadOnlyJob,
  JOB_ITEMS_PAGE,
  JOBS_KEPT,
  type JobItem,
  type JobItems,
  type JobKind,
  type JobView,
  type UndoOffer,
} from '@vivarium/contract';
import type { Author } from '../../base/author.ts';
import { apiError, type FaultError } from '../../base/faults.ts';
import { trackJobMemory } from '../../base/garbage-collection.ts';
import { idOf } from '../../base/principal.ts';
import { SerialQueue } from '../../base/serial-queue.ts';
import type { AuditLog } from '../../storage/audit/audit-log.ts';
import { diskFault } from '../../storage/files/disk-fault.ts';
import type { ChangeFacts } from '../guard/confirmations.ts';
import type { WriteSession } from '../znodes/write-session.ts';
import { Job } from './job.ts';
import { sourceEnsembleOf, type UndoScope } from './job-paths.ts';
import { isResumable, isViewerPlan, type JobBodies, type JobSpec, previewOf } from './job-spec.ts';
import { readItems, readStoredJob, recountStoredJob, type StoredJob, writeStoredJob } from './stored-job.ts';

const RUNNING_MAX = 8;
/** Maximum number of jobs waiting for approval or for other jobs. */
const HELD_MAX = 50;
/** Interval at which pages receive the progress of a running job, ms. */
const PUBLISH_MS = 200;
/** Interval at which the progress of a running job is stored, ms. A crash loses the progress of one interval. */
const KEEP_MS = 2_000;
const ID = /^[a-z0-9-]{1,40}$/;

/** Carries out one kind of job. Resolves when the job is done; rejects with the reason why it stopped. */
export type JobHandler<Kind extends JobKind = JobKind> = (job: Job<Kind>) => Promise<void>;
export type JobHandlers = { readonly [Kind in JobKind]: JobHandler<Kind> };

/**
 * The checks that only one kind of request needs. They run after those of the author's rights and the safe mode, and
 * return the facts that may need a confirmation.
 */
export type Verify = () => Promise<ChangeFacts | undefined>;

/** Decides whether a job may run, and throws if not. */
export interface JobGate {
  /** Is asked at each start and resume. */
  permit(spec: JobSpec): void;
  permitRestored(spec: JobSpec): Promise<void>;
  /** @param resumed the job's last state, if it has run before */
  permitWrites(spec: JobSpec, known?: ChangeFacts, resumed?: JobView): Promise<void>;
  /** Resolves once a job that has started may do its work. */
  admit(job: Job): Promise<void>;
  /** Is told when a job has ended, whether or not it was admitted. */
  release(job: Job): void;
  /** Whether an ended job must stay stored for the sake of another. */
  needs(ended: JobView): boolean;
}

export interface JobRunnerOptions {
  /** Folder that contains one folder per job. */
  readonly dir: string;
  readonly audit: AuditLog;
  readonly connection: () => string;
  /** Creates the error for an unknown id. Default: NOT_FOUND. */
  readonly missing?: (id: string) => FaultError;
  /** Describes the undo that is available for a job; null if nothing can be undone. */
  readonly undoOf: (id: string) => Promise<UndoOffer | null>;
  /** Creates the implementation of each kind. They get the runner, because they read its stored jobs. */
  readonly handlers: (jobs: JobRunner) => Partial<JobHandlers>;
  /** Absent for opened files, which have no writes, masks or approvals. */
  readonly checks?: JobGate;
  readonly wallMs: () => number;
  readonly onChange: (view: JobView) => void;
  readonly log: (text: string) => void;
}

/** Starts, lists, cancels and resumes long jobs. They can be found again after a reload or a restart. */
export class JobRunner {
  readonly #options: JobRunnerOptions;
  readonly #past: Map<string, StoredJob>;
  readonly #jobs = new Map<string, Job>();
  /** The jobs that count for `RUNNING_MAX`. */
  readonly #running = new Set<string>();
  /** The latest run of each job, which lasts until its end is stored. */
  readonly #runs = new Map<string, Promise<void>>();
  readonly #unpublished = new Map<string, ReturnType<typeof setTimeout>>();
  readonly #savedAtMs = new Map<string, number>();
  readonly #keeping = new SerialQueue();
  readonly #handlers: Partial<JobHandlers>;
  #isClosing = false;

  private constructor(options: JobRunnerOptions, past: Map<string, StoredJob>) {
    this.#options = options;
    this.#past = past;
    this.#handlers = options.handlers(this);
  }

  /** Reads the jobs of earlier runs. Those that had not ended become interrupted. */
  static async open(options: JobRunnerOptions): Promise<JobRunner> {
    await mkdir(options.dir, { recursive: true, mode: 0o700 });
    const jobs: StoredJob[] = [];
    for (const id of await readdir(options.dir)) {
      if (!ID.test(id)) continue;
      const stored = await readStoredJob(join(options.dir, id));
      if (stored === null) continue;
      const { view } = stored;
      if (view.endedAtMs === null) {
        const canResume = stored.spec !== null && isResumable(stored.spec);
        stored.view = {
          ...view,
          undo: (await options.undoOf(id)) ?? view.undo,
          state: 'interrupted',
          endedAtMs: options.wallMs(),
          perSecond: 0,
          leftMs: null,
          canResume,
        };
      }
      jobs.push(await recountStoredJob(join(options.dir, id), stored, options.audit.path));
    }
    jobs.sort((a, b) => a.view.startedAtMs - b.view.startedAtMs);
    return new JobRunner(options, new Map(jobs.map((each) => [each.view.id, each])));
  }

  /** Returns all stored jobs, oldest first. */
  list(): JobView[] {
    return [...this.#past.values().map(({ view }) => view), ...this.#jobs.values().map(({ view }) => view)];
  }

  /** Returns the ended jobs that a job competes with for storage, oldest first. */
  endedRivals(spec: JobSpec): JobView[] {
    return this.list().filter(
      ({ id, endedAtMs }) => endedAtMs !== null && isViewerPlan(this.spec(id)) === isViewerPlan(spec),
    );
  }

  /** @throws NOT_FOUND, OTHER_ENSEMBLE */
  view(id: string): JobView {
    const job = this.#jobs.get(id)?.view ?? this.#past.get(id)?.view;
    if (job === undefined) throw this.#options.missing?.(id) ?? apiError('NOT_FOUND');
    return job;
  }

  /** Returns what a job was started with; null if the job or its description is not stored. */
  spec(id: string): JobSpec | null {
    return this.#jobs.get(id)?.spec ?? this.#past.get(id)?.spec ?? null;
  }

  /** Returns the body of the request that started a job. @throws NOT_FOUND; PLAN_NOT_READY for another kind */
  body<Kind extends JobKind>(id: string, kind: Kind): JobBodies[Kind] {
    const spec = this.spec(id);
    if (spec === null) throw apiError('NOT_FOUND');
    if (spec.kind !== kind) throw apiError('PLAN_NOT_READY');
    return spec.body as JobBodies[Kind];
  }

  /** Returns the folder for the files of a job. */
  folder(id: string): string {
    return join(this.#options.dir, id);
  }

  /**
   * @param session replaces the dashboard's session. A resumed job does not get it, because anybody may resume.
   * @throws TOO_MANY_JOBS, PLAN_NOT_READY, SHELL_ENDED, and the errors of `JobChecks` and of `verify`
   */
  async start<Kind extends JobKind>(
    given: JobSpec<Kind>,
    verify?: Verify,
    session?: WriteSession,
  ): Promise<JobView> {
    const spec = given as JobSpec;
    await this.#permit(spec, verify);
    return this.#begin(newId(this.#options.wallMs()), spec, session);
  }

  /** Throws what `start` would, except for a missing unlock or reason. It starts nothing. */
  rehearse(spec: JobSpec, verify: Verify): Promise<void> {
    return this.#permit({ ...spec, author: { ...spec.author, isRehearsing: true } }, verify);
  }

  async #permit(spec: JobSpec, verify?: Verify): Promise<void> {
    this.#options.checks?.permit(spec);
    // A preview that was made with a shell's logins is valid only with them.
    const owner = this.spec(previewOf(spec) ?? '')?.loginOwner;
    if (owner !== undefined && owner !== spec.loginOwner)
      throw apiError(owner === idOf(spec.author) ? 'SHELL_ENDED' : 'PLAN_NOT_READY');
    await this.#options.checks?.permitRestored(spec);
    const known = await verify?.();
    await this.#options.checks?.permitWrites(spec, known);
  }

  /** @throws NOT_FOUND, JOB_ENDED */
  cancel(id: string): JobView {
    const view = this.view(id);
    const job = this.#jobs.get(id);
    if (job === undefined || job.isOver) throw apiError('JOB_ENDED');
    job.cancel();
    return view;
  }

  /**
   * Starts a cancelled, failed or interrupted job again, as a job of `author`.
   *
   * @param scope for an undo, where its remaining steps write
   * @throws NOT_FOUND, JOB_ENDED, TOO_MANY_JOBS, and the errors of `JobChecks.permit`
   */
  async resume(id: string, author: Author, scope?: UndoScope): Promise<JobView> {
    // A run is over before its end is audited and stored. Wait for that, or it would overwrite the state of the next.
    if (this.view(id).canResume) await this.ended(id);
    const before = this.spec(id);
    if (!this.view(id).canResume || before === null) throw apiError('JOB_ENDED');
    const guard = { ...confirmedBefore(before.author, author), ...author.guard };
    const spec = { ...before, ...scope, author: { ...author, guard } };
    this.#options.checks?.permit(spec);
    await this.#options.checks?.permitWrites(spec, {}, this.view(id));
    // Another request may have resumed the job meanwhile.
    if (!this.view(id).canResume) throw apiError('JOB_ENDED');
    return this.#begin(id, spec);
  }

  /** Returns a page of a job's results. @throws NOT_FOUND */
  async items(id: string, from: number): Promise<JobItems> {
    const all = await this.allItems(id);
    const items = all.slice(from, from + JOB_ITEMS_PAGE);
    return { from, items, more: from + items.length < all.length };
  }

  /** @throws NOT_FOUND */
  async allItems(id: string): Promise<readonly JobItem[]> {
    this.view(id);
    return this.#jobs.get(id)?.items ?? readItems(this.folder(id));
  }

  /** Resolves when a job has ended, and its end is stored. */
  async ended(id: string): Promise<void> {
    await this.#runs.get(id);
  }

  /** Interrupts running jobs, and resolves when their state is stored. */
  async close(): Promise<void> {
    this.#isClosing = true;
    for (const job of this.#jobs.values()) if (!job.isOver) job.interrupt();
    await Promise.all(this.#runs.values());
    for (const timer of this.#unpublished.values()) clearTimeout(timer);
    await this.#keeping.settled();
  }

  async #begin(id: string, spec: JobSpec, session?: WriteSession): Promise<JobView> {
    const handler = this.#handlers[spec.kind] as JobHandler | undefined;
    if (this.#isClosing || handler === undefined) throw apiError('INTERNAL');
    const rivals = [...this.#jobs.values()].filter((each) => isViewerPlan(each.spec) === isViewerPlan(spec));
    const held = rivals.filter(({ isHeld, isQueued }) => isHeld || isQueued).length;
    const running = rivals.filter((each) => this.#running.has(each.id)).length;
    if (held >= HELD_MAX || running - held >= RUNNING_MAX) throw apiError('TOO_MANY_JOBS');
    const job: Job = new Job(id, spec, this.#options.wallMs, () => this.#soon(job));
    job.session = session;
    const sources = [id, previewOf(spec) ?? id].map((each) => this.#jobs.get(each) ?? this.#past.get(each));
    job.usesMasked = sources.some((each) => each !== undefined && each.view.usesMasked !== false);
    // The writes of an earlier run can still be undone if this one ends before its first.
    job.offer((this.#jobs.get(id) ?? this.#past.get(id))?.view.undo ?? null);
    // Register the job before the first await; otherwise more than RUNNING_MAX could start at once.
    const stored = this.#keep(job);
    this.#running.add(id);
    this.#runs.set(id, this.#run(job, handler, stored));
    this.#past.delete(id);
    this.#jobs.set(id, job);
    this.#soon(job);
    // Return the job only once it is stored, so that it can be found after a crash. Ignore a storage error here: `#run`
    // fails the job with that error.
    await stored.catch(() => undefined);
    return job.view;
  }

  /** @param stored resolves when the job is stored on disk. The work waits for it, so that a restart can find the job. */
  async #run(job: Job, handler: JobHandler, stored: Promise<void>): Promise<void> {
    let record: number | null = null;
    try {
      record = await this.#record(job);
      await stored;
      await this.#options.checks?.admit(job);
      const noteEnd = trackJobMemory(isReadOnlyJob(job.spec.kind) ? 'reads' : 'writes');
      await handler(job).finally(() => noteEnd(job.view.done));
      job.end(null);
    } catch (error) {
      job.end(diskFault(error) ?? error);
      if (job.view.fault?.code === 'INTERNAL') {
        this.#options.log(`job ${job.id} failed: ${error instanceof Error ? error.stack : String(error)}`);
      }
    }
    this.#options.checks?.release(job);
    if (record !== null) {
      const { state, fault, rejectedBy } = job.view;
      const outcome = fault?.code ?? (state === 'done' ? 'ok' : state);
      await this.#options.audit.end([[record, rejectedBy === undefined ? outcome : 'rejected']]);
    }
    this.#running.delete(job.id);
    await this.#keep(job).catch(this.#logFailure);
    this.#publish(this.#jobs.get(job.id) ?? job);
    if (!this.#isClosing) await this.#makeRoom(job.spec).catch(this.#logFailure);
  }

  /** Stores the audit record before the job reads or writes anything. */
  async #record({ id, spec }: Job): Promise<number> {
    const { audit, connection } = this.#options;
    const { kind: op, target, query, author, effect } = spec;
    // The `path` of an import's preview is the root inside the file.
    const path = op === 'importPlan' ? (target ?? spec.path) : spec.path;
    const { who, from, guard = {} } = author;
    const { reason, ticket } = guard;
    const why = { ...(reason === undefined ? {} : { reason }), ...(ticket === undefined ? {} : { ticket }) };
    const source = sourceEnsembleOf(spec);
    const about = source === null ? (target ?? query) : `${target} (from the ensemble ${source})`;
    const entry = { who, from, connection: connection(), ...why, op, path, job: id, about };
    return audit.beginJob({ ...entry, ...(effect === undefined ? {} : { effect }) });
  }

  /** Stores jobs one at a time, because two calls at once could write the same file. The files report errors. */
  #keep(job: Job): Promise<void> {
    this.#savedAtMs.set(job.id, this.#options.wallMs());
    return this.#keeping.run(() => writeStoredJob(this.folder(job.id), job));
  }

  async #makeRoom(spec: JobSpec): Promise<void> {
    const over = this.endedRivals(spec);
    for (const view of over.slice(0, Math.max(0, over.length - JOBS_KEPT))) {
      if (this.#options.checks?.needs(view)) continue;
      const { id } = view;
      this.#jobs.delete(id);
      this.#past.delete(id);
      this.#savedAtMs.delete(id);
      this.#runs.delete(id);
      await rm(this.folder(id), { recursive: true, force: true });
    }
  }

  #soon(job: Job): void {
    if (this.#unpublished.has(job.id)) return;
    this.#unpublished.set(
      job.id,
      setTimeout(() => this.#publish(job), PUBLISH_MS),
    );
  }

  #publish(job: Job): void {
    clearTimeout(this.#unpublished.get(job.id));
    this.#unpublished.delete(job.id);
    // Approvers see a preview that was made with a shell's logins only from now on.
    const preview =
      job.spec.loginOwner === undefined ? undefined : this.#jobs.get(job.view.plan?.preview ?? '');
    if (preview !== undefined) this.#options.onChange(preview.view);
    this.#options.onChange(job.view);
    const savedAtMs = this.#savedAtMs.get(job.id) ?? 0;
    if (job.isOver || this.#options.wallMs() - savedAtMs < KEEP_MS) return;
    this.#keep(job).catch(this.#logFailure);
  }

  /** Logs an error that no request waits for. */
  readonly #logFailure = (error: unknown): void => {
    this.#options.log(`the stored jobs could not be updated: ${String(error)}`);
  };
}

/**
 * Returns the confirmations that still count when a job is resumed. They count only for the person who gave
 * them, and a reason is never taken over.
 */
function confirmedBefore(before: Author, current: Author): Author['guard'] {
  if (before.person?.id !== current.person?.id) return undefined;
  const { reason: _reason, ticket: _ticket, ...confirmations } = before.guard ?? {};
  return confirmations;
}

/** Returns an id that sorts by time and cannot be guessed. */
export function newId(wallMs: number): string {
  return `${Math.floor(wallMs).toString(36)}-${randomBytes(6).toString('hex')}`;
}

/** Returns when the job with this id was first started. */
export function timeOfId(id: string): number {
  return Number.parseInt(id, 36) || 0;
}
