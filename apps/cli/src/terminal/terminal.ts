import { once } from 'node:events';
import { posix } from 'node:path';
import { createInterface } from 'node:readline';
import { printable } from '@vivarium/host';
import { onStopSignal } from '@vivarium/platform';

export type Streams = Pick<NodeJS.Process, 'stdin' | 'stdout' | 'stderr' | 'env'>;

/** The streams and signals of a command. Its lines escape control characters, which names and values may contain. */
export class Terminal {
  readonly streams: Streams;
  readonly #stop = new AbortController();
  #isCatching = false;
  #hasProgress = false;

  constructor(streams: Streams) {
    this.streams = streams;
  }

  get isInterrupted(): boolean {
    return this.#stop.signal.aborted;
  }

  /** Prints a line of the result. */
  readonly print = (line: string): void => this.write(`${printable(line)}\n`);

  /** Prints text as it is. */
  readonly write = (text: string): void => {
    this.showProgress(null);
    this.streams.stdout.write(text);
  };

  readonly printJson = (result: unknown, indent = 0): void =>
    this.write(`${JSON.stringify(result, null, indent)}\n`);

  /** Prints a line on standard error, where it also accompanies JSON. */
  readonly notify = (line: string): void => {
    this.showProgress(null);
    this.streams.stderr.write(`${printable(line)}\n`);
  };

  /** Shows a line that the next output replaces, if standard error is a terminal. Null removes it. */
  readonly showProgress = (line: string | null): void => {
    const { stderr } = this.streams;
    if (stderr.isTTY && (this.#hasProgress || line !== null)) stderr.write(`\r\u001b[K${line ?? ''}`);
    this.#hasProgress = line !== null;
  };

  /** Like `showProgress`, but anything other than a terminal gets a line every `loggedMs`, from `firstMs` on. */
  loggedProgress(loggedMs: number, firstMs = 0): (line: string, elapsedMs: number) => void {
    let nextMs = firstMs;
    return (line, elapsedMs) => {
      if (this.streams.stderr.isTTY) this.showProgress(line);
      else if (elapsedMs >= nextMs) {
        nextMs = elapsedMs + loggedMs;
        this.notify(line);
      }
    };
  }

  /**
   * Returns a signal that aborts at Ctrl+C, SIGTERM or SIGHUP. From now on, neither these nor a closed pipe end the
   * process, so the command can finish a write and remove its temporary files.
   */
  catchStop(): AbortSignal {
    if (!this.#isCatching) {
      onStopSignal(() => this.#stop.abort());
      // Keep listening: the shell and the kernel each send SIGHUP, and the second one must not cut the stop short.
      process.on('SIGHUP', () => this.#stop.abort());
      this.streams.stdout.on('error', () => undefined);
    }
    this.#isCatching = true;
    return this.#stop.signal;
  }

  /** Like `catchStop`, for a command that runs until then. */
  stopped(): Promise<unknown> {
    const signal = this.catchStop();
    return signal.aborted ? Promise.resolve() : once(signal, 'abort');
  }

  /** Ends the process when the reader of a pipe stops early, as `head` does. */
  exitOnClosedPipe(): void {
    this.streams.stdout.on('error', (error: NodeJS.ErrnoException) => {
      if (error.code !== 'EPIPE') throw error;
      process.exit(0);
    });
  }

  /** Asks for the name of the znode at `path`, and returns whether the user typed it. */
  async confirmName(path: string): Promise<boolean> {
    const name = posix.basename(path) || '/';
    this.print(`To apply these changes, type ${name} and press Enter:`);
    // An open terminal would keep the process alive.
    using lines = createInterface({ input: this.streams.stdin, signal: this.#stop.signal });
    for await (const line of lines) return line.trim() === name;
    return false;
  }
}
