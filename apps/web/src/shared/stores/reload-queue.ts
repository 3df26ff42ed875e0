import { ApiFault } from '../http/fault.ts';

const RETRY_MS = 2_000;

const pause = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/**
 * Orders the reads of one thing. They run one at a time, so an older answer never replaces a newer one, and all
 * requests that arrive during a read share the next. A read that fails for a temporary reason is repeated.
 */
export class ReloadQueue {
  readonly #read: (signal: AbortSignal) => Promise<unknown>;
  readonly #pauseMs: number;
  readonly #ended = new AbortController();
  /** Resolves the requests that wait for the next read. */
  readonly #waiting: (() => void)[] = [];
  #isRunning = false;
  #retry: ReturnType<typeof setTimeout> | undefined;

  /**
   * @param read must drop its result if `signal` has aborted
   * @param pauseMs shortest time between two reads
   */
  constructor(read: (signal: AbortSignal) => Promise<unknown>, pauseMs: number) {
    this.#read = read;
    this.#pauseMs = pauseMs;
  }

  /** Resolves when a read that began after this call has ended, well or not. */
  request(): Promise<void> {
    const done = new Promise<void>((resolve) => this.#waiting.push(resolve));
    if (!this.#isRunning) void this.#run();
    return done;
  }

  end(): void {
    this.#ended.abort();
    for (const resolve of this.#waiting.splice(0)) resolve();
  }

  async #run(): Promise<void> {
    const { signal } = this.#ended;
    this.#isRunning = true;
    let isRepeated = false;
    while (this.#waiting.length > 0) {
      const served = this.#waiting.splice(0);
      isRepeated = await this.#read(signal).then(
        () => false,
        (error: unknown) => error instanceof ApiFault && error.isTransient,
      );
      for (const resolve of served) resolve();
      if (this.#pauseMs > 0) await pause(this.#pauseMs);
    }
    this.#isRunning = false;
    clearTimeout(this.#retry);
    if (isRepeated) this.#retry = setTimeout(() => signal.aborted || this.request(), RETRY_MS);
  }
}
