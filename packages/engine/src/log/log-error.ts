/**
 * - `header`: the file does not begin like a log.
 * - `corrupt`: a record is damaged in a way that no interrupted write explains.
 * - `malformed`: a record is complete but does not hold a transaction.
 * - `gap`: transactions are missing between two existing ones.
 * - `order`: a transaction follows a later one.
 * - `noSnapshot`: there are logs but no readable snapshot to start from.
 */
export type LogErrorCode = 'header' | 'corrupt' | 'malformed' | 'gap' | 'order' | 'noSnapshot';

/** Thrown if the data files are too damaged to start a server from. The message names the file and the offset. */
export class LogError extends Error {
  override readonly name = 'LogError';
  readonly code: LogErrorCode;
  readonly file: string;
  /** Byte at which the damage starts. */
  readonly offset: number;

  constructor(code: LogErrorCode, file: string, offset: number, message: string) {
    super(`${file}, offset ${offset}: ${message}`);
    this.code = code;
    this.file = file;
    this.offset = offset;
  }
}
