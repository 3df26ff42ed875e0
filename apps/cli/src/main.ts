import { withoutPasswords } from '@vivarium/config';
import { operatorMessage, VIVARIUM_VERSION } from '@vivarium/host';
import { COMMANDS } from './commands.ts';
import { UsageError } from './usage-error.ts';

/**
 * Runs one command.
 * @returns the exit code: 0 done, 1 failed with a printed reason, 2 invalid arguments
 */
export async function runCommandLine(args: readonly string[]): Promise<number> {
  // Drop log lines that cannot be written, as on a full disk or to a closed pipe. Later lines are tried again.
  process.stderr.on('error', () => undefined);
  const [name, ...rest] = args;
  if (name === undefined || name === 'help' || isHelp(name)) {
    process.stdout.write(help());
    return name === undefined ? 2 : 0;
  }
  if (name === '--version' || name === '-v') {
    process.stdout.write(`vivarium ${VIVARIUM_VERSION}\n`);
    return 0;
  }
  if (!Object.hasOwn(COMMANDS, name)) {
    process.stderr.write(`vivarium: there is no command "${name}"; "vivarium --help" lists them\n`);
    return 2;
  }
  const command = COMMANDS[name]!;
  // For `vivarium cli`, only the first argument can ask for help: a later "--help" may be data of a zkCli.sh command.
  if ((name === 'cli' ? rest.slice(0, 1) : rest).some(isHelp)) {
    process.stdout.write(`${command.help.trimEnd()}\n`);
    return 0;
  }
  try {
    return await command.run(rest);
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

const isHelp = (word: string): boolean => word === '--help' || word === '-h';

function help(): string {
  const width = Math.max(...Object.keys(COMMANDS).map((name) => name.length));
  const lines = Object.entries(COMMANDS).map(
    ([name, { summary }]) => `  ${name.padEnd(width)}  ${summary}\n`,
  );
  return `Usage: vivarium <command>

${lines.join('')}
  --help, -h     this text; after a command, its options
  --version, -v  the version
`;
}
