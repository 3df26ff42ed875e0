import { withoutPasswords } from '@vivarium/config';
import { operatorMessage } from '@vivarium/host';
import { type Command, helpOf, type Input } from './flags/command.ts';
import { parseFlags } from './flags/flag.ts';
import { consumedByNpm } from './flags/npm-options.ts';
import { UsageError } from './flags/usage-error.ts';
import { openTerminal, type Terminal } from './terminal/terminal.ts';

/** The exit code "unknown" of monitoring plug-ins. */
const COULD_NOT_CHECK = 3;

export const isHelp = (word: string): boolean => word === '--help' || word === '-h';

/** Runs a command or prints its help, and returns the exit code. */
export async function runCommand(
  name: string,
  command: Command,
  args: readonly string[],
  terminal = openTerminal(),
): Promise<number> {
  // For `vivarium cli`, only the first argument can ask for help: a later "--help" may be data of a zkCli.sh command.
  if ((name === 'cli' ? args.slice(0, 1) : args).some(isHelp)) {
    terminal.write(`${helpOf(command)}\n`);
    return 0;
  }
  try {
    const input = inputOf(command, args, terminal);
    return await (await command.load()).run(input as never, terminal);
  } catch (error) {
    const isCheck = command.isCheck?.(args) === true;
    const isUsage = error instanceof UsageError;
    let message = isUsage ? error.message : operatorMessage(error);
    if (terminal.isInterrupted && (isCheck || (error as Error).name === 'AbortError'))
      message = command.interrupted ?? 'interrupted';
    if (message === null && !isCheck) throw error;
    terminal.showProgress(null);
    terminal.streams.stderr.write(
      `vivarium ${name}: ${withoutPasswords(message ?? `${(error as Error).stack}`)}\n`,
    );
    if (isCheck) return COULD_NOT_CHECK;
    return isUsage ? 2 : 1;
  } finally {
    terminal.showProgress(null);
  }
}

function inputOf({ flags = {}, syntax }: Command, args: readonly string[], { streams }: Terminal): Input {
  if (syntax === 'apache') return { flags: {}, operands: [], args };
  const consumed = consumedByNpm(Object.keys(flags), args, streams.env);
  if (consumed !== null) throw new UsageError(consumed);
  return { ...parseFlags(flags, args, syntax === 'operands'), args };
}
