import type { JsonObject } from '@vivarium/base';
import type { GuardOp } from '@vivarium/contract';
import { CANARY_PATH } from '@vivarium/observe';
import { MISSING, nullIf } from '@vivarium/platform';
import { DAY_MS } from '@vivarium/timeline';
import { auditFiles } from '../../../storage/audit/audit-files.ts';
import type { AuditLog } from '../../../storage/audit/audit-log.ts';
import { entriesBack, recordsIn } from '../../../storage/audit/write-batch.ts';

/** Maximum number of actions kept in memory. The writes of jobs have a limit of their own, so they push out nothing else. */
const RETAINED_MAX = 20_000;
/** One reading stops after this many actions. */
const READ_MAX = 500_000;
const AGE_MAX_MS = 30 * DAY_MS;
/**
 * Tolerances for matching a transaction to its audit record, ms. The transaction may be up to `LATE_MS` later than the
 * record or, because of clock skew, up to `EARLY_MS` earlier.
 */
export const LATE_MS = 10_000;
export const EARLY_MS = 2_000;

const REVEALING: readonly string[] = ['reveal', 'use-masked', 'unmask'] satisfies GuardOp[];

/** Says which actions a query may list. */
export interface ActionScope {
  /** Leaves out who has seen, copied or unmasked a masked value, which only the `audit` permission shows. */
  readonly hidesReveals?: boolean;
}

/** Something that a person did in Vivarium, from the audit log. */
export interface PersonAction {
  readonly seq: number;
  /** For a job that waited for approval, the time of the approval. */
  readonly atMs: number;
  readonly kind: 'write' | 'control' | 'guard' | 'job';
  readonly op: string;
  readonly who: string;
  /** Path of the znode; null for actions on members. */
  readonly path: string | null;
  readonly about: string | null;
  readonly members: readonly number[];
  readonly job: string | null;
  /** For an undo that only creates or only deletes `path` and znodes below it: which of the two. */
  readonly effect?: 'create' | 'delete';
}

/** Reads users' actions from the end of the audit log. Each read fetches only the records added since the last. */
export class PersonActions {
  readonly #audit: AuditLog;
  readonly #wallMs: () => number;
  readonly #waitingJobs: ReadonlySet<string>;
  #actions: PersonAction[] = [];
  readonly #failed = new Set<number>();
  #lastSeq = 0;
  /** Time of the newest action that was dropped. */
  #cutMs = Number.NEGATIVE_INFINITY;
  #reading: Promise<void> = Promise.resolve();

  /** @param waitingJobs the IDs of the jobs that are waiting for approval, and so have done nothing yet */
  constructor(audit: AuditLog, wallMs: () => number, waitingJobs: ReadonlySet<string> = new Set()) {
    this.#waitingJobs = waitingJobs;
    this.#audit = audit;
    this.#wallMs = wallMs;
  }

  /** Returns the actions that did not fail, in the order of the log. @throws if the audit log cannot be read */
  async between(
    fromMs: number,
    toMs: number,
    { hidesReveals = false }: ActionScope = {},
  ): Promise<readonly PersonAction[]> {
    const read = () => this.#read();
    this.#reading = this.#reading.then(read, read);
    // A file that was rotated during the reading is found by the next one.
    await this.#reading.catch(nullIf(...MISSING));
    return this.#actions.filter(
      ({ atMs, seq, job, op }) =>
        !(hidesReveals && REVEALING.includes(op)) &&
        atMs >= fromMs - LATE_MS &&
        atMs <= toMs + EARLY_MS &&
        !this.#failed.has(seq) &&
        !this.#waitingJobs.has(job ?? ''),
    );
  }

  /** Changes whenever `between` has found new records. */
  get revision(): number {
    return this.#lastSeq;
  }

  /** Whether actions since `fromMs` may have been dropped, because there are too many. */
  isCutSince(fromMs: number): boolean {
    return this.#cutMs >= fromMs;
  }

  async #read(): Promise<void> {
    const actions: PersonAction[] = [];
    const oldestMs = this.#wallMs() - AGE_MAX_MS;
    /** Paths of sequential znodes, by the sequence number of their create. */
    const made = new Map<unknown, string>();
    let newest = this.#lastSeq;
    const counts = { jobWrites: 0, others: 0 };
    search: for (const file of (await auditFiles(this.#audit.path)).toReversed()) {
      for await (const { entries } of entriesBack(file)) {
        for (const line of entries.values().flatMap(recordsIn).filter(isLine)) {
          if (line.seq <= this.#lastSeq || Date.parse(line.at) < oldestMs) break search;
          newest = Math.max(newest, line.seq);
          if (line.kind === 'outcome' && typeof line.path === 'string') made.set(line.of, line.path);
          if (line.kind === 'outcome') this.#outcome(line);
          else if (this.#audit.owns(line) && line.path !== CANARY_PATH) {
            const action = actionOf(line);
            if (this.#isRetained(action, counts)) actions.push(action);
            if (counts.others > RETAINED_MAX || counts.jobWrites > READ_MAX) break search;
          }
        }
      }
    }
    if (newest === this.#lastSeq) return;
    this.#lastSeq = newest;
    const earlier = this.#actions.toReversed().filter((action) => this.#isRetained(action, counts));
    const all = [...actions, ...earlier].reverse();
    for (const approval of actions.filter(isApproval)) dateAtApproval(all, approval);
    this.#actions = all.map((action) => {
      const path = made.get(action.seq);
      return path === undefined ? action : { ...action, path };
    });
  }

  /** Counts an action against its limit. Call it for the newest action first. */
  #isRetained({ kind, job, atMs }: PersonAction, counts: Record<'jobWrites' | 'others', number>): boolean {
    const limit = kind === 'write' && job !== null ? 'jobWrites' : 'others';
    counts[limit] += 1;
    if (counts[limit] > RETAINED_MAX) this.#cutMs = Math.max(this.#cutMs, atMs);
    return counts[limit] <= RETAINED_MAX;
  }

  #outcome({ of, outcome }: Line): void {
    const mayHaveWritten = outcome === 'ok' || outcome === 'PARTLY_DONE' || outcome === 'UNKNOWN_OUTCOME';
    if (typeof of === 'number' && !mayHaveWritten) this.#failed.add(of);
  }
}

function isApproval({ op }: PersonAction): boolean {
  return op === 'approve' || op === 'goAlone';
}

/** Gives the approved run of a job the time of its approval. A job is recorded when it is requested. */
function dateAtApproval(actions: PersonAction[], { job, seq, atMs }: PersonAction): void {
  const index = actions.findLastIndex((each) => each.kind === 'job' && each.job === job && each.seq < seq);
  const run = actions[index];
  if (run !== undefined) actions[index] = { ...run, atMs };
}

type Line = JsonObject & { readonly seq: number; readonly at: string };

function isLine(record: JsonObject): record is Line {
  return typeof record.seq === 'number' && typeof record.at === 'string';
}

function actionOf(line: Line): PersonAction {
  return {
    seq: line.seq,
    atMs: Date.parse(line.at),
    kind: line.kind as PersonAction['kind'],
    op: String(line.op),
    who: String(line.who),
    path: typeof line.path === 'string' ? line.path : null,
    about: typeof line.about === 'string' ? line.about : null,
    members: Array.isArray(line.members) ? line.members.filter((each) => Number.isInteger(each)) : [],
    job: typeof line.job === 'string' ? line.job : null,
    ...(line.effect === 'create' || line.effect === 'delete' ? { effect: line.effect } : {}),
  };
}
