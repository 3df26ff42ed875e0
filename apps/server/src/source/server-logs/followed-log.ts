import { FollowedFile } from '../../storage/files/followed-file.ts';
import { LogReader } from './log-reader.ts';
import type { LogReport } from './member-log.ts';

/** How much of an existing log is read. Apache's start takes about 20 kB, and an entry with a stack trace 1 kB. */
const TAIL_BYTES = 2 * 1_048_576;

/** Follows a member's log file, also over rotation and truncation, and keeps what it says. */
export class FollowedLog {
  readonly path: string;
  /** Resolves when all that the file held at the start is in `reports`, or `fault` says why it cannot be read. */
  readonly caughtUp: Promise<void>;
  readonly #reader = new LogReader();
  readonly #file: FollowedFile;
  #fault: string | null = null;
  #settle: () => void = () => {};

  /** `lookMs` is the interval of polling the file. Default: 1 s. */
  constructor(path: string, lookMs?: number) {
    this.path = path;
    this.caughtUp = new Promise((resolve) => {
      this.#settle = resolve;
    });
    let polls = 0;
    this.#file = new FollowedFile({
      path,
      tailBytes: TAIL_BYTES,
      endsIdleLine: true,
      ...(lookMs === undefined ? {} : { lookMs }),
      // The first poll reads old lines, and the second may deliver the last of them.
      onText: (lines) => this.#reader.add(lines, polls < 2 ? null : Date.now()),
      onEnd: ({ modifiedMs, isIdle }) => {
        polls += 1;
        if (isIdle) this.#reader.flush();
        this.#reader.lastWrittenAt(modifiedMs);
        if (polls > 1) this.#settle();
      },
      onFault: (cause) => {
        this.#fault = cause;
        if (cause !== null) this.#settle();
      },
    });
  }

  /** Why the file cannot be read at the moment; null if it can. */
  get fault(): string | null {
    return this.#fault;
  }

  reports(): LogReport[] {
    return this.#reader.reports();
  }

  async close(): Promise<void> {
    await this.#file.close();
    this.#settle();
  }
}
