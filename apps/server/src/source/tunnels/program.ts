import { setTimeout as delay } from 'node:timers/promises';
import { hasCode, spawnBound } from '@vivarium/platform';

const ERRORS_MAX = 8_192;
/** A child of the program can keep its pipes open, so its output is awaited only this long after its exit, ms. */
const DRAIN_MS = 1_000;

export interface ProgramOptions {
  /** Stops the program. */
  readonly signal: AbortSignal;
  readonly usesTerminal?: boolean;
  readonly onOutput?: (text: string) => void;
  readonly onErrors?: (text: string) => void;
}

/** One run of `ssh` or `kubectl`. */
export class TunnelProcess {
  /** Resolves with whether it succeeded. */
  readonly ended: Promise<boolean>;
  readonly stop: () => void;
  /** The end of its standard error. */
  errors = '';
  isMissing = false;
  hasEnded = false;
  #errorChars = 0;

  constructor(file: string, args: readonly string[], options: ProgramOptions) {
    const { signal, usesTerminal, onOutput, onErrors } = options;
    const { child, stop } = spawnBound(file, args, usesTerminal);
    this.stop = stop;
    if (signal.aborted) stop();
    signal.addEventListener('abort', stop);
    child.stdout.setEncoding('utf8').on('data', (text: string) => onOutput?.(text));
    child.stderr.setEncoding('utf8').on('data', (text: string) => {
      this.errors = (this.errors + text).slice(-ERRORS_MAX);
      this.#errorChars += text.length;
      onErrors?.(text);
    });
    this.ended = new Promise((resolve) => {
      const end = (): void => {
        this.hasEnded = true;
        signal.removeEventListener('abort', stop);
        resolve(child.exitCode === 0);
      };
      child.on('close', end).on('exit', () => void sleep(DRAIN_MS).then(end));
      child.on('error', (error) => {
        this.isMissing = hasCode(error, 'ENOENT');
        this.errors = error.message;
        end();
      });
    });
  }

  /** Returns a function that reads what the program writes to its standard error from now on. */
  markErrors(): () => string {
    const mark = this.#errorChars;
    return () => (mark === this.#errorChars ? '' : this.errors.slice(mark - this.#errorChars));
  }
}

/** Waits without keeping this process running. */
export function sleep(ms: number): Promise<void> {
  return delay(Math.max(0, ms), undefined, { ref: false });
}
