import { constants, openSync, statSync } from 'node:fs';
import { Socket } from 'node:net';
import { CHECK_INTERVAL_MS, type FollowedFileOptions, splitLines } from './followed-file.ts';

/** A writer that never pauses, or never writes, counts as having sent its backlog after this many intervals. */
const BACKLOG_POLLS = 10;

/** Follows the UTF-8 text in a pipe, such as `<(kubectl logs -f zk-0)`, with the callbacks of a followed file. */
export class FollowedPipe {
  readonly #socket: Socket;
  readonly #timer: ReturnType<typeof setInterval>;

  /** Returns null unless the path is a pipe that can be opened. */
  static open(options: FollowedFileOptions): FollowedPipe | null {
    try {
      if (!statSync(options.path).isFIFO()) return null;
      // Without O_NONBLOCK, opening would block until there is a writer.
      return new FollowedPipe(openSync(options.path, constants.O_RDONLY | constants.O_NONBLOCK), options);
    } catch {
      return null;
    }
  }

  private constructor(
    fd: number,
    { onText, onEnd, onFault, pollMs = CHECK_INTERVAL_MS }: FollowedFileOptions,
  ) {
    let rest = '';
    let modifiedMs = 0;
    let isIdle = true;
    let pollsLeft = BACKLOG_POLLS;
    this.#socket = new Socket({ fd, writable: false })
      .setEncoding('utf8')
      .on('data', (chunk: string) => {
        rest = splitLines(rest + chunk, onText);
        modifiedMs = Date.now();
        isIdle = false;
      })
      .on('end', () => {
        if (rest !== '') onText(`${rest}\n`);
        pollsLeft = 0;
      })
      .on('error', ({ message }) => onFault(message));
    this.#timer = setInterval(() => {
      pollsLeft = isIdle && modifiedMs > 0 ? 0 : pollsLeft - 1;
      if (pollsLeft <= 0) onEnd?.({ modifiedMs, isIdle });
      isIdle = true;
    }, pollMs);
  }

  close(): void {
    clearInterval(this.#timer);
    this.#socket.destroy();
  }
}
