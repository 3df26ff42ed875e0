import type { UndoOffer } from '@vivarium/contract';
import { EncodedLines } from '../../storage/files/encoded-lines.ts';
import { type UndoStep, type WriteFacts, withFacts } from './undo-step.ts';

/** How much of the data that a job wrote is kept for the history: 6 MiB, as base64. Replaced data is always kept. */
const WRITTEN_CHARS_MAX = 8_388_608;
/** The only difference between the planned and the final line of a step that does not depend on its write's result. */
const UNCONFIRMED = /,"isUnconfirmed":true|"isUnconfirmed":true,?/;

/** The file in which an `UndoLedger` stores a job's undo steps. */
export interface LedgerFile {
  /** Undo steps that earlier runs of this job stored. */
  readonly earlier: readonly UndoStep[];
  /** Returns the author and time of the writes that are sent next. */
  stamp(): WriteFacts | undefined;
  /** Resolves when the steps are on disk; to false if the record has no room for them. */
  append(steps: EncodedLines<UndoStep>): Promise<boolean>;
  /** Replaces the stored steps with `steps`, or keeps them if that fails. */
  close(steps: EncodedLines<UndoStep>): Promise<UndoOffer | null>;
}

/** An undo record has reached its maximum size. */
export class UndoFull extends Error {
  override readonly name = 'UndoFull';
}

/**
 * Collects a job's undo steps (inverses). Each step is stored before the job sends the write that it would undo, so
 * undo works even if the server is killed. If that write was never sent, the step has no effect, because it applies
 * only to the state that the write would have produced.
 *
 * After `close`, the file holds the undo steps of all completed writes, including those of the job's earlier runs.
 */
export class UndoLedger {
  readonly #file: LedgerFile | null;
  readonly #done: EncodedLines<UndoStep>;
  #stamp: WriteFacts | undefined;
  /** The lines of the steps that were planned last. */
  #planned = new Map<UndoStep, string>();
  #writtenChars = 0;
  #written: ReadonlySet<string> | undefined;
  #created: ReadonlySet<string> | undefined;
  #deleted: ReadonlySet<string> | undefined;

  /** `file` is null for a job whose plan says that it is too large for an undo. */
  constructor(file: LedgerFile | null) {
    this.#file = file;
    this.#done = new EncodedLines(file?.earlier);
  }

  /**
   * Stores undo steps (`undoSteps`) before the job sends the writes that they would undo.
   * @throws UndoFull and the errors of the disk; the writes must not be sent then
   */
  async plan(undoSteps: readonly UndoStep[]): Promise<void> {
    if (this.#file === null || undoSteps.length === 0) return;
    this.#stamp = this.#file.stamp();
    const facts = this.#stamp && { ...this.#stamp, isUnconfirmed: true };
    this.#planned = new Map(undoSteps.map((step) => [step, JSON.stringify(stamped(step, facts))]));
    const steps = new EncodedLines<UndoStep>();
    for (const line of this.#planned.values()) steps.pushJson(line);
    if (!(await this.#file.append(steps))) throw new UndoFull();
  }

  /** Records that a write of the job has completed. `undoStep` is the write that would undo it, if there is one. */
  did(undoStep: UndoStep | null): void {
    if (this.#file === null || undoStep === null) return;
    const line = this.#planned.get(undoStep);
    if (line === undefined) this.#done.push(stamped(this.#withinBudget(undoStep), this.#stamp));
    else this.#done.pushJson(line.replace(UNCONFIRMED, ''));
  }

  /** Leaves out the data that the write has sent, once `WRITTEN_CHARS_MAX` is reached. */
  #withinBudget(undoStep: UndoStep): UndoStep {
    const chars = this.#writtenChars + (undoStep.write?.data?.length ?? 0);
    if (chars > WRITTEN_CHARS_MAX) return withoutWritten(undoStep);
    this.#writtenChars = chars;
    return undoStep;
  }

  /** Like `did`, for a write whose outcome is unknown. */
  mayHaveDone(undoStep: UndoStep | null): void {
    this.did(undoStep && withFacts(undoStep, { isUnconfirmed: true }));
  }

  /** Whether an earlier run of the job wrote this version of a znode's data. */
  wroteEarlier(path: string, version: number): boolean {
    this.#written ??= new Set(
      this.#file?.earlier.flatMap((step) =>
        step.op === 'setData' || step.op === 'delete' ? `${step.version} ${step.path}` : [],
      ),
    );
    return this.#written.size > 0 && this.#written.has(`${version} ${path}`);
  }

  /** Whether an earlier run of the job is known to have created a znode. */
  createdEarlier(path: string): boolean {
    this.#created ??= new Set(
      this.#file?.earlier.flatMap((step) => (step.op === 'delete' && step.czxid !== null ? step.path : [])),
    );
    return this.#created.size > 0 && this.#created.has(path);
  }

  get #earlierDeletes(): ReadonlySet<string> {
    this.#deleted ??= new Set(this.#file?.earlier.flatMap((step) => (step.op === 'create' ? step.path : [])));
    return this.#deleted;
  }

  /** Whether an earlier run of the job has stored the step that creates a deleted znode again. */
  deletedEarlier(path: string): boolean {
    return this.#earlierDeletes.has(path);
  }

  /** False if the earlier runs of the job are known to have deleted nothing. */
  get mayHaveDeleted(): boolean {
    return this.#file === null || this.#earlierDeletes.size > 0;
  }

  async close(): Promise<UndoOffer | null> {
    if (this.#file === null) return null;
    return this.#file.close(this.#done);
  }
}

function stamped(step: UndoStep, facts: WriteFacts | undefined): UndoStep {
  return facts === undefined ? step : withFacts(step, facts);
}

function withoutWritten(step: UndoStep): UndoStep {
  const { data: _, ...write } = step.write ?? {};
  return { ...step, write };
}
