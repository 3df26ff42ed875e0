import type { Terminal } from '../terminal/terminal.ts';
import { type Flags, type FlagValues, placeholderOf, spelling } from './flag.ts';

/** The tasks by which `vivarium --help` groups the commands. */
export const GROUPS = {
  run: 'Run a dashboard or a server',
  operate: 'Check and operate an ensemble',
  znodes: 'Read and change znodes',
  recover: 'Back up and recover',
  team: 'Manage a team server',
  other: 'Set up your shell',
} as const;

/** The command line, as a command receives it. */
export interface Input<Declared = Flags> {
  readonly flags: FlagValues<Declared>;
  readonly operands: readonly string[];
  /** All words after the command's name. */
  readonly args: readonly string[];
}

/** Describes a command. Every start loads all declarations, so their modules must import little. */
export interface Declaration {
  /** Its line in `vivarium --help`. */
  readonly summary: string;
  readonly group: keyof typeof GROUPS;
  /** Its forms, each without the word `vivarium`. */
  readonly usage: readonly string[];
  readonly description: string;
  readonly flags?: Flags;
  /** Follows the flags in `--help`. */
  readonly notes?: string;
  /** Command lines without the word `vivarium`, by what they do. */
  readonly examples: Readonly<Record<string, string>>;
  /** Default: "0 done; 1 failed; 2 invalid arguments." */
  readonly exitCodes?: string;
  /** `operands`: it takes words besides its flags. `apache`: it parses `args` itself, as Apache's script does. */
  readonly syntax?: 'operands' | 'apache';
  /** Whether a monitoring system may read the exit code. Every failure then exits with 3, because 1 and 2 are findings. */
  readonly isCheck?: (args: readonly string[]) => boolean;
  /** The message if Ctrl+C ends it with an AbortError. Default: "interrupted". */
  readonly interrupted?: string;
}

export interface Command extends Declaration {
  /** Imports its code. `run` takes an `Input` of its flags, and returns the exit code. */
  readonly load: () => Promise<{ run(input: never, terminal: Terminal): Promise<number> }>;
}

const HELP_COLUMN = 31;
const WIDTH = 116;

/** Returns the text of `vivarium COMMAND --help`. */
export function helpOf({ usage, description, flags = {}, notes, examples, exitCodes }: Declaration): string {
  const shown = Object.entries(examples).map(([what, line]) => `  # ${what}\n  vivarium ${line}`);
  return [
    `Usage: ${usage.map((form) => `vivarium ${form}`).join('\n       ')}`,
    description,
    ...flagSections(flags),
    ...(notes === undefined ? [] : [notes]),
    ['Examples', ...shown].join('\n'),
    `Exit codes: ${exitCodes ?? '0 done; 1 failed; 2 invalid arguments.'}`,
  ].join('\n\n');
}

/** Returns the help of the flags, as one text for each heading. */
export function flagSections(flags: Flags): string[] {
  const sections = Map.groupBy(Object.entries(flags), ([, { heading = 'Options' }]) => heading);
  return [...sections].map(([heading, entries]) => {
    const lines = entries.flatMap(([name, flag]) => {
      const head = `  ${spelling(name)} ${placeholderOf(flag) ?? ''}`.trimEnd();
      const wrapped = flag.help.match(new RegExp(`\\S.{0,${WIDTH - HELP_COLUMN}}(?= |$)`, 'g')) ?? [];
      const [first = '', ...rest] = wrapped.map((line) => ' '.repeat(HELP_COLUMN) + line);
      return head.length < HELP_COLUMN - 1
        ? [head + first.slice(head.length), ...rest]
        : [head, first, ...rest];
    });
    return [heading, ...lines].join('\n');
  });
}
