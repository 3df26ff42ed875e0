/** Error of a failed command. `message` goes to standard error. `exitCode` is used if this is the last command. */
export class ShellError extends Error {
  override readonly name = 'ShellError';
  readonly exitCode: number;
  /**
   * Name of the ZooKeeper error (such as NONODE), or TERMINAL_ONLY if the command is not available in this shell. Null
   * if the command line is invalid.
   */
  readonly code: string | null;
  /** Explains `code` and suggests what to try. Not part of the message, because zkCli.sh prints no such text. */
  readonly meaning: string | null;

  constructor(
    message: string,
    {
      exitCode = 1,
      code = null,
      meaning = null,
    }: Partial<Pick<ShellError, 'exitCode' | 'code' | 'meaning'>> = {},
  ) {
    super(message);
    this.exitCode = exitCode;
    this.code = code;
    this.meaning = meaning;
  }
}
