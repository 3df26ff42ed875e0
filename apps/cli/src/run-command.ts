import { withoutPasswords } from '@vivarium/config';
import { operatorMessage } from '@vivarium/host';
import { UsageError } from './flags/usage-error.ts';

/** A command of `vivarium`. */
export interface CliCommand {
  /** Summary in the list that `vivarium --help` prints. */
  readonly summary: string;
  /** Printed by `vivarium NAME --help`. Begins with "Usage: ". */
  readonly help: string;
  /** @returns the exit code */
  readonly run: (args: readonly string[]) => Promise<number>;
}

export const isHelp = (word: string): boolean => word === '--help' || word === '-h';

/** Drops log lines that cannot be written, as on a full disk or to a closed pipe. Later lines are tried again. */
export function ignoreStderrErrors(): void {
  process.stderr.on('error', () => undefined);
}

/** Runs a command or prints its help, and returns the exit code. */
export async function runCommand(
  name: string,
  command: Omit<CliCommand, 'summary'>,
  args: readonly string[],
): Promise<number> {
  // For `vivarium cli`, only the first argument can ask for help: a later "--help" may be data of a zkCli.sh command.
  if ((name === 'cli' ? args.slice(0, 1) : args).some(isHelp)) {
    process.stdout.write(`${command.help.trimEnd()}\n`);
    return 0;
  }
  try {
    return await command.run(args);
  } catch (error) {
    if (error instanceof UsageError) {
      process.stderr.write(`vivarium ${name}: ${withoutPasswords(error.message)}\n`);
      return 2;
    }
    const message = operatorMessage(error);
    if (message === null) throw error;
    process.stderr.write(`vivarium ${name}: ${withoutPasswords(message)}\n`);
    return 1;
  }
}
