/** A failed command: the message for standard error, and the exit code if the shell ends after it. */
export class ShellError extends Error {
  override readonly name = 'ShellError';
  readonly exitCode: number;
  /** Name of the ZooKeeper error (NONODE, …), or TERMINAL_ONLY for an unavailable command; null for an invalid line. */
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
