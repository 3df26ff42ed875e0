import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { resolve, sep } from 'node:path';
import { StartError } from '@vivarium/host';
import { replaceFile } from './replace-file.ts';

/** Why a file, or a part of it, cannot be used. `cut`: only its last line is incomplete. */
export type ReadProblem = 'unreadable' | 'newer' | 'damaged' | 'cut';

export interface FileReport {
  readonly path: string;
  readonly problem: ReadProblem | 'unwritable';
  readonly message: string;
}

const listeners = new Set<(report: FileReport) => void>();

/** Calls `listener` for each problem of a stored file below `folder`. Returns a function that unsubscribes. */
export function onFileProblem(folder: string, listener: (report: FileReport) => void): () => void {
  const filtered = (report: FileReport): void => {
    if (resolve(report.path).startsWith(resolve(folder) + sep)) listener(report);
  };
  listeners.add(filtered);
  return () => listeners.delete(filtered);
}

/** Reports a problem to the listeners of the file's folder, and returns it as an error for the operator. */
export function reportProblem(path: string, problem: FileReport['problem'], cause?: unknown): StartError {
  const code = (cause as NodeJS.ErrnoException | undefined)?.code ?? cause;
  const text = {
    unreadable: `cannot be read (${code}). Check its owner and permissions, or move it away`,
    newer: 'was written by a newer Vivarium, and this one cannot read it',
    damaged: `is damaged. Restore it from a backup, or move it away. If Vivarium rewrites it, the damaged content is kept as ${asidePath(path)}`,
    cut: 'ends in an incomplete line, which is ignored',
    unwritable: `cannot be written (${code})`,
  }[problem];
  const message = `${path} ${text}`;
  for (const listener of listeners) listener({ path, problem, message });
  return new StartError(message, { cause });
}

/** Whether a stored format version is higher than the one that this release writes. */
export function isNewer(version: unknown, known: number): boolean {
  return typeof version === 'number' && version > known;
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
  #error: StartError | null = null;
  #isFailing = false;
  #writing: Promise<unknown> = Promise.resolve();

  constructor(path: string) {
    this.path = path;
  }

  /** What the last read found; null if the file was missing or fully usable. */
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

  /** @throws StartError if the last read found a problem */
  protected throwProblem(): void {
    if (this.#error !== null) throw this.#error;
  }

  /** Returns null if the file does not exist. @throws StartError if it cannot be read */
  protected readText(): Promise<string | null> {
    return readFile(this.path, 'utf8').catch((error) => this.readFailed(error));
  }

  protected readFailed(error: NodeJS.ErrnoException): null {
    if (error.code === 'ENOENT' || error.code === 'ENOTDIR') return null;
    this.setProblem('unreadable', error);
    throw this.#error;
  }

  /** Replaces the file atomically. Its `damaged` content is first stored in a file of its own. */
  protected async replaceText(text: string, damaged: string | Buffer = ''): Promise<void> {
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
