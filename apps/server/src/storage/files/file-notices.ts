import { relative, resolve, sep } from 'node:path';
import type { FileProblem } from '@vivarium/contract';
import { ENSEMBLES } from '@vivarium/platform';
import { onFileProblem } from './data-file.ts';
import { storeKindOf } from './store-kinds.ts';

/** Number of notices that a page gets. The terminal and the log get all. */
const SHOWN_MAX = 100;

export interface FileNotice extends FileProblem {
  /** The notice in English, with the full path. */
  readonly message: string;
}

/** Collects one notice for each file of a data folder that could not be read whole since the server started. */
export class FileNotices {
  readonly #dataDir: string;
  readonly #notices = new Map<string, FileNotice>();
  readonly #listeners = new Set<(notice: FileNotice) => void>();
  readonly close: () => void;

  constructor(dataDir: string, wallMs: () => number) {
    this.#dataDir = resolve(dataDir);
    this.close = onFileProblem(dataDir, ({ path, problem, message }) => {
      const file = this.#nameOf(path);
      if (problem === 'unwritable' || this.#notices.has(file)) return;
      const notice = { file, store: storeKindOf(path), problem, atMs: wallMs(), message };
      this.#notices.set(file, notice);
      for (const listener of this.#listeners) listener(notice);
    });
  }

  /** Calls `listener` with each notice so far, and with each later one. Returns a function that unsubscribes. */
  follow(listener: (notice: FileNotice) => void): () => void {
    for (const notice of this.#notices.values()) listener(notice);
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  /** Returns the notices for the pages of the ensemble with the folder `dir`. They do not name other ensembles. */
  shownAt(dir: string): FileProblem[] {
    const own = `${this.#nameOf(dir)}/`;
    return [...this.#notices.values()]
      .filter(({ file }) => file.startsWith(own) || !file.startsWith(`${ENSEMBLES}/`))
      .slice(-SHOWN_MAX)
      .map(({ message: _message, ...shown }) => shown);
  }

  #nameOf(path: string): string {
    return relative(this.#dataDir, path).replaceAll(sep, '/');
  }
}
