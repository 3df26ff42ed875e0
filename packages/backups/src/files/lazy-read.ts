import type { OpenedCopyView } from '@vivarium/contract';

type Reading = OpenedCopyView['activity'];

/** Counts progress. Throws once the reading is no longer wanted. */
export type Advance = (by: number) => void;

/** A value that takes long to read from files: it is read at most once, and only when it is asked for. */
export class LazyRead<T> {
  readonly #read: (advance: Advance) => Promise<T>;
  #result: Promise<T> | null = null;
  #value: T | null = null;
  #view: Reading = { state: 'unread', done: 0, failure: null };
  #isClosed = false;

  constructor(read: (advance: Advance) => Promise<T>) {
    this.#read = read;
  }

  get view(): Reading {
    return { ...this.#view };
  }

  /** Null until it has been read. */
  get value(): T | null {
    return this.#value;
  }

  /** Reads the value, unless it has been read. A reading that failed is repeated. */
  get(): Promise<T> {
    this.#result ??= this.#start();
    return this.#result;
  }

  /** Frees a value that has been read. */
  forget(): void {
    if (this.#view.state !== 'ready') return;
    this.#result = null;
    this.#value = null;
    this.#view = { state: 'unread', done: 0, failure: null };
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#result?.catch(() => undefined);
  }

  async #start(): Promise<T> {
    const view: Reading = { state: 'reading', done: 0, failure: null };
    this.#view = view;
    try {
      this.#value = await this.#read((by) => {
        if (this.#isClosed) throw new Error('the files were closed');
        view.done += by;
      });
      view.state = 'ready';
      return this.#value;
    } catch (error) {
      view.state = 'failed';
      view.failure = error instanceof Error ? error.message : String(error);
      this.#result = null;
      throw error;
    }
  }
}
