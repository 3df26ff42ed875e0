import { type Line, lineText, type Outcome, type ShellEvent } from '@vivarium/shell';

/** Output of the shell: the text of zkCli.sh, or one JSON object per command and event. */
export interface CliOutput {
  print(line: Line): void;
  event(event: ShellEvent): void;
  outcome(outcome: Outcome): void;
  /** Prints a message of the shell itself, such as "Welcome to ZooKeeper!". */
  printNote(text: string): void;
}

/** Writes to stdout and stderr like zkCli.sh. At a terminal it also explains errors and suggests what to try. */
export const textOutput: CliOutput = {
  print: (line) => void process[line.stream === 'out' ? 'stdout' : 'stderr'].write(`${lineText(line)}\n`),
  event: () => undefined,
  outcome(outcome) {
    const line = process.stderr.isTTY ? adviceLine(outcome) : null;
    if (line !== null) process.stderr.write(`${line}\n`);
  },
  printNote: (text) => void process.stdout.write(`${text}\n`),
};

/** Writes all text to stderr, because stdout carries the bytes of a value. */
export const stderrOutput: CliOutput = {
  ...textOutput,
  print: (line) => textOutput.print({ ...line, stream: 'err' }),
  printNote: () => undefined,
};

/**
 * Formats a command's error code with its explanation, as in `NONODE: There is no such node. …`. Returns null if the
 * outcome has no code or no explanation.
 */
export function adviceLine({ code, meaning }: Pick<Outcome, 'code' | 'meaning'>): string | null {
  return code === null || meaning === null ? null : `${code}: ${meaning}`;
}

export const jsonOutput: CliOutput = {
  print: () => undefined,
  event: (event) => void process.stdout.write(`${JSON.stringify({ event })}\n`),
  outcome({ command, exitCode, error, code, meaning, result }) {
    if (command === null) return;
    const failure =
      error === null
        ? {}
        : { error, ...(code === null ? {} : { code }), ...(meaning === null ? {} : { meaning }) };
    process.stdout.write(`${JSON.stringify({ command, exitCode, ...failure, result })}\n`);
  },
  printNote: () => undefined,
};
