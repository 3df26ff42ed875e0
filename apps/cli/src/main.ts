import { VIVARIUM_VERSION } from '@vivarium/host';
import { COMMANDS } from './commands.ts';
import { isHelp, openTerminal, runCommand } from './run-command.ts';

/**
 * Runs one command.
 * @returns the exit code: 0 done, 1 failed with a printed reason, 2 invalid arguments
 */
export async function runCommandLine(args: readonly string[]): Promise<number> {
  const terminal = openTerminal();
  const [name, ...rest] = args;
  if (name === undefined || name === 'help' || isHelp(name)) {
    terminal.write(help());
    return name === undefined ? 2 : 0;
  }
  if (name === '--version' || name === '-v') {
    terminal.write(`vivarium ${VIVARIUM_VERSION}\n`);
    return 0;
  }
  if (!Object.hasOwn(COMMANDS, name)) {
    terminal.notify(`vivarium: unknown command "${name}"; run "vivarium --help" for a list`);
    return 2;
  }
  return runCommand(name, COMMANDS[name]!, rest, terminal);
}

function help(): string {
  const width = Math.max(...Object.keys(COMMANDS).map((name) => name.length));
  const lines = Object.entries(COMMANDS).map(
    ([name, { summary }]) => `  ${name.padEnd(width)}  ${summary}\n`,
  );
  return `Usage: vivarium <command>

${lines.join('')}
  --help, -h     show this help, or a command's options
  --version, -v  print the version
`;
}
