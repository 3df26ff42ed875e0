import { AsyncLocalStorage } from 'node:async_hooks';

type Cleanup = () => void | Promise<void>;

const running = new AsyncLocalStorage<Scope>();

/** Owns the processes and browsers that one suite starts, so that they end with it while other suites continue. */
export class Scope {
  /** Folder for the traces of the suite's browsers. */
  readonly traces: string;
  readonly #cleanups: Cleanup[] = [];
  readonly #ended = new AbortController();

  constructor(traces: string) {
    this.traces = traces;
  }

  /**
   * Returns the scope of the calling suite; undefined outside a suite.
   * @throws if the scope has ended, so that a suite that ran out of time starts nothing more
   */
  static current(): Scope | undefined {
    const scope = running.getStore();
    if (scope !== undefined) scope.#ended.signal.throwIfAborted();
    return scope;
  }

  run<T>(body: () => T): T {
    return running.run(this, body);
  }

  onEnd(cleanup: Cleanup): void {
    this.#cleanups.push(cleanup);
  }

  /** Runs all clean-ups in the order in which they were added, also after one has failed. */
  async end(): Promise<void> {
    this.#ended.abort(new Error('the suite has ended'));
    const errors: unknown[] = [];
    for (const cleanup of this.#cleanups.splice(0)) {
      try {
        await cleanup();
      } catch (error) {
        errors.push(error);
      }
    }
    if (errors.length > 0) throw new AggregateError(errors, 'a clean-up failed');
  }
}
