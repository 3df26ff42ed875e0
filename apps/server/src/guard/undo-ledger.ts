import type { UndoOffer } from '@vivarium/contract';
import type { Inverse } from './inverse.ts';

/** The file in which an `UndoLedger` stores a job's undo steps. */
export interface LedgerFile {
  /** Undo steps that earlier runs of this job stored, one JSON object per line. */
  readonly earlier: string;
  append(text: string): Promise<void>;
  /** Replaces the stored undo steps with `text`. If `text` is too large, stores nothing and returns null. */
  replace(text: string): Promise<UndoOffer | null>;
}

/**
 * Collects a job's inverses: the writes that would undo it. Each inverse is stored before the job's write is sent, so
 * undo works even if the server is killed. If that write was never sent, its inverse does nothing, because it applies
 * only to the state that the write leaves. After `close`, the file holds the inverses of all completed writes,
 * including those of earlier runs.
 */
export class UndoLedger {
  readonly #file: LedgerFile | null;
  readonly #done: Inverse[] = [];

  /** `file` is null for a job whose undo steps are too large to store. */
  constructor(file: LedgerFile | null) {
    this.#file = file;
  }

  /** Stores inverses before their writes are sent. Storage errors are ignored, so that the job continues. */
  async plan(inverses: readonly Inverse[]): Promise<void> {
    if (inverses.length > 0) await this.#file?.append(linesOf(inverses)).catch(() => undefined);
  }

  /** Notes that a write has happened. */
  did(inverse: Inverse): void {
    if (this.#file !== null) this.#done.push(inverse);
  }

  async close(): Promise<UndoOffer | null> {
    if (this.#file === null) return null;
    return this.#file.replace(this.#file.earlier + linesOf(this.#done)).catch(() => null);
  }
}

/** Returns one inverse per line, in the order of their writes. */
export function linesOf(inverses: readonly Inverse[]): string {
  return inverses.map((each) => `${JSON.stringify(each)}\n`).join('');
}
