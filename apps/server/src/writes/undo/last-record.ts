import { stat } from 'node:fs/promises';
import { nullIfSystemError } from '@vivarium/platform';
import type { UndoFile } from './undo-file.ts';
import type { UndoStep } from './undo-step.ts';

/** Smaller files are parsed too quickly to be worth keeping. */
const KEPT_FROM_BYTES = 65_536;
const KEPT_MS = 30_000;

/** Keeps the steps of the large undo file that was read last. One undo needs them five times, from its preview on. */
export class LastRecord {
  #kept: { readonly stamp: string; readonly steps: readonly UndoStep[] } | null = null;
  #timer: NodeJS.Timeout | undefined;

  /** Like `file.read()`. A file that has changed or has a problem is read again. */
  async read(file: UndoFile): Promise<readonly UndoStep[]> {
    const found = await stat(file.path).catch(nullIfSystemError);
    if (found === null || found.size < KEPT_FROM_BYTES) return file.read();
    const stamp = `${file.path} ${found.ino} ${found.size} ${found.ctimeMs}`;
    const steps = this.#kept?.stamp === stamp ? this.#kept.steps : await file.read();
    this.#kept = file.problem === null && file.lost === 0 ? { stamp, steps } : null;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(this.#forget, KEPT_MS).unref();
    return steps;
  }

  readonly #forget = (): void => {
    this.#kept = null;
  };
}
