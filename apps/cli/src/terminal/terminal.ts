import { once } from 'node:events';
import { posix } from 'node:path';
import { createInterface } from 'node:readline';
import { styleText } from 'node:util';
import { printable, StartError } from '@vivarium/host';
import { onStopSignal } from '@vivarium/platform';
import { type Cell, type Painter, painted, tableLines } from './table.ts';

export type Streams = Pick<NodeJS.Process, 'stdin' | 'stdout' | 'stderr' | 'env'>;

function ignoreClosedPipe(error: NodeJS.ErrnoException): void {
  if (error.code !== 'EPIPE') throw error;
}

/** Returns the process's terminal. A closed pipe leaves the exit code as it is, and messages that cannot be written are dropped. */
export function openTerminal(): Terminal {
  process.stderr.on('error', () => undefined);
  process.stdout.on('error', ignoreClosedPipe);
  return new Terminal(process);
}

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
  readonly print = (line: string | readonly Cell[]): void => {
    const cells = typeof line === 'string' ? [line] : line;
    this.write(`${cells.map((cell) => painted(cell, this.paint)).join('')}\n`);
  };

  /** Colors a text if standard output is a terminal, and `NO_COLOR` is not set. */
  readonly paint: Painter = (style, text) => {
    const { stdout, env } = this.streams;
    const hasColor = stdout.isTTY && !env.NO_COLOR && env.TERM !== 'dumb';
    return hasColor ? styleText(style, text, { validateStream: false }) : text;
  };

  /** Prints a table that fits the window. A pipe or a file gets every cell whole. */
  printTable(headings: readonly string[], rows: readonly (readonly Cell[])[]): void {
    const { isTTY, columns } = this.streams.stdout;
    const head = headings.map((text): Cell => ({ text, style: 'bold' }));
    this.write(`${tableLines([head, ...rows], (isTTY && columns) || Infinity, this.paint).join('\n')}\n`);
  }

  /** Prints text as it is. */
  readonly write = (text: string): void => {
    this.showProgress(null);
    this.streams.stdout.write(text);
  };

  /** Without `indent`, the result takes one line. JSON itself leaves some control characters as they are. */
  readonly printJson = (result: unknown, indent = 0): void =>
    this.write(`${JSON.stringify(result, null, indent).replace(/[^\n]+/g, printable)}\n`);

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
      this.streams.stdout.off('error', ignoreClosedPipe).on('error', () => undefined);
    }
    this.#isCatching = true;
    return this.#stop.signal;
  }

  /** Like `catchStop`, for a command that runs until then. */
  stopped(): Promise<unknown> {
    const signal = this.catchStop();
    return signal.aborted ? Promise.resolve() : once(signal, 'abort');
  }

  /** Runs a command that prints until Ctrl+C or a closed pipe, which abort `signal` and end it quietly with 0. */
  async follow(work: (signal: AbortSignal) => Promise<number | undefined>): Promise<number> {
    const signal = this.catchStop();
    let failure: Error | undefined;
    this.streams.stdout.on('error', (error: NodeJS.ErrnoException) => {
      if (error.code !== 'EPIPE') failure ??= new StartError(`cannot write the output: ${error.code}`);
      this.#stop.abort();
    });
    const code = await work(signal).catch((error: unknown) => {
      if (!signal.aborted) throw error;
    });
    if (failure !== undefined) throw failure;
    return code ?? 0;
  }

  /** Ends the process when the reader of a pipe stops early, as `head` does. */
  exitOnClosedPipe(): void {
    this.streams.stdout.on('error', () => process.exit(0));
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
