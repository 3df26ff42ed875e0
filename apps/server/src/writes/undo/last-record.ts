import { stat } from 'node:fs/promises';
import { nullIfSystemError } from '@vivarium/platform';
import type { UndoFile } from './undo-file.ts';
import type { UndoStep } from './undo-step.ts';

/** Smaller files are parsed too quickly to be worth keeping. */
const CACHE_FROM_BYTES = 65_536;
const RETENTION_MS = 30_000;

/** Keeps the steps of the large undo file that was read last. One undo needs them five times, from its preview on. */
export class LastRecord {
  #cached: { readonly stamp: string; readonly steps: readonly UndoStep[] } | null = null;
  #timer: NodeJS.Timeout | undefined;

  /** Like `file.read()`. A file that has changed or has a problem is read again. */
  async read(file: UndoFile): Promise<readonly UndoStep[]> {
    const stats = await stat(file.path).catch(nullIfSystemError);
    if (stats === null || stats.size < CACHE_FROM_BYTES) return file.read();
    const stamp = `${file.path} ${stats.ino} ${stats.size} ${stats.ctimeMs}`;
    const steps = this.#cached?.stamp === stamp ? this.#cached.steps : await file.read();
    this.#cached = file.problem === null && file.lost === 0 ? { stamp, steps } : null;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(this.#forget, RETENTION_MS).unref();
    return steps;
  }

  readonly #forget = (): void => {
    this.#cached = null;
  };
}
