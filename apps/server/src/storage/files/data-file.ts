import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { basename, dirname, resolve, sep } from 'node:path';
import { FILE_PROBLEM_TEXTS, type FileProblem, STORE_TEXTS } from '@vivarium/contract';
import { makeFolder, replaceFile } from '@vivarium/platform';
import { apiError, StoredFileError } from '../../base/faults.ts';
import { REWRITTEN, storeKindOf } from './store-kinds.ts';

/** Why a file, or a part of it, cannot be used. `cut`: only its end is missing. */
export type ReadProblem = FileProblem['problem'];

export interface FileReport {
  readonly path: string;
  readonly problem: ReadProblem | 'unwritable';
  /** Names the file, what is lost and what to do. */
  readonly message: string;
}

const listeners = new Set<(report: FileReport) => void>();

/**
 * Calls `listener` for the problems of stored files below `folder`: once for each file that cannot be read whole, and
 * whenever writes to a file begin to fail. Returns a function that unsubscribes.
 *
 * Listeners subscribe by folder, not by store, so that no store can forget to report.
 */
export function onFileProblem(folder: string, listener: (report: FileReport) => void): () => void {
  const reported = new Set<string>();
  const filtered = (report: FileReport): void => {
    const path = resolve(report.path);
    const key = `${report.problem} ${path}`;
    if (!path.startsWith(resolve(folder) + sep) || reported.has(key)) return;
    if (report.problem !== 'unwritable') reported.add(key);
    listener(report);
  };
  listeners.add(filtered);
  return () => listeners.delete(filtered);
}

/** Reports a problem to the listeners of the file's folder, and returns it as an error. */
export function reportProblem(
  path: string,
  problem: FileReport['problem'],
  cause?: unknown,
): StoredFileError {
  const message = `${path} ${describe(path, problem, cause)}`;
  for (const listener of listeners) listener({ path, problem, message });
  const refusal =
    problem === 'newer' ? apiError('NEWER_FORMAT') : apiError('FILE_DAMAGED', { about: basename(path) });
  return new StoredFileError(message, refusal, cause);
}

function describe(path: string, problem: FileReport['problem'], cause: unknown): string {
  const why = cause === undefined ? '' : ` (${(cause as NodeJS.ErrnoException).code ?? cause})`;
  if (problem === 'unwritable') return `cannot be written${why}`;
  const { is, fix } = FILE_PROBLEM_TEXTS[problem];
  const kind = storeKindOf(path);
  const text = `${is}${why}. ${STORE_TEXTS[kind].lost} ${fix ?? STORE_TEXTS[kind].fix}`;
  if (fix !== null || !REWRITTEN.includes(kind)) return text;
  return `${text} When Vivarium rewrites it, the corrupt content will be saved as ${basename(asidePath(path))}.`;
}

/** Returns an unused name for the damaged content of a file. */
export function asidePath(path: string): string {
  let aside = `${path}.unreadable`;
  for (let number = 2; existsSync(aside); number += 1) aside = `${path}.unreadable.${number}`;
  return aside;
}

/**
 * Base class of the stored files. Orders their writes, and reports each problem once for as long as it lasts. A write
 * relies on what the last read found, so read a file that may exist before writing it.
 */
export abstract class DataFile {
  readonly path: string;
  #problem: ReadProblem | null = null;
  #error: StoredFileError | null = null;
  #isFailing = false;
  #writing: Promise<unknown> = Promise.resolve();

  constructor(path: string) {
    this.path = path;
  }

  /** Problem that the last read found; null if the file was missing or fully usable. */
  get problem(): ReadProblem | null {
    return this.#problem;
  }

  /** Resolves when all writes have ended, whether or not they succeeded. */
  async settled(): Promise<void> {
    await this.#writing;
  }

  protected setProblem(problem: ReadProblem | null, cause?: unknown): void {
    if (problem !== this.#problem) this.#error = problem && reportProblem(this.path, problem, cause);
    this.#problem = problem;
  }

  /** @throws StoredFileError if the last read found a problem */
  protected throwProblem(): void {
    if (this.#error !== null) throw this.#error;
  }

  /** Returns null if the file does not exist. @throws StoredFileError if it cannot be read */
  protected readText(): Promise<string | null> {
    return readFile(this.path, 'utf8').catch((error) => this.readFailed(error));
  }

  protected readFailed(error: NodeJS.ErrnoException): null {
    if (error.code === 'ENOENT' || error.code === 'ENOTDIR') return null;
    this.setProblem('unreadable', error);
    throw this.#error;
  }

  /** Replaces the file atomically. Its `damaged` content is first stored in a file of its own. */
  protected async replaceText(
    text: string | readonly Buffer[],
    damaged: string | Buffer = '',
  ): Promise<void> {
    await makeFolder(dirname(this.path));
    if (damaged.length > 0) await replaceFile(asidePath(this.path), damaged);
    await replaceFile(this.path, text);
  }

  /** Runs `write` after all earlier writes. */
  protected enqueue<T>(write: () => Promise<T>): Promise<T> {
    const done = this.#writing.then(write);
    this.#writing = done.then(
      () => {
        this.#isFailing = false;
      },
      (error: unknown) => {
        if (!this.#isFailing && error !== this.#error) reportProblem(this.path, 'unwritable', error);
        this.#isFailing = true;
      },
    );
    return done;
  }
}
