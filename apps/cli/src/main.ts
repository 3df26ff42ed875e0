import { VIVARIUM_VERSION } from '@vivarium/host';
import { COMMANDS } from './commands.ts';
import { GROUPS } from './flags/command.ts';
import { nearest } from './flags/nearest.ts';
import { isHelp, runCommand } from './run-command.ts';
import { openTerminal } from './terminal/terminal.ts';

/**
 * Runs one command.
 * @returns the exit code: 0 done, 1 failed with a printed reason, 2 invalid arguments
 */
export async function runCommandLine(args: readonly string[]): Promise<number> {
  const terminal = openTerminal();
  const [name, ...rest] = args[0] === 'help' && args[1] !== undefined ? [args[1], '--help'] : args;
  if (name === undefined || name === 'help' || isHelp(name)) {
    terminal.write(help());
    return name === undefined ? 2 : 0;
  }
  if (name === '--version' || name === '-v') {
    terminal.print(`vivarium ${VIVARIUM_VERSION}`);
    return 0;
  }
  if (!Object.hasOwn(COMMANDS, name)) {
    const meant = nearest(name, [...Object.keys(COMMANDS), '--help', '--version']);
    const advice = meant ? `did you mean "vivarium ${meant}"?` : 'run "vivarium --help" for a list';
    terminal.notify(`vivarium: unknown command "${name}"; ${advice}`);
    return 2;
  }
  return runCommand(name, COMMANDS[name]!, rest, terminal);
}

function help(): string {
  const width = Math.max(...Object.keys(COMMANDS).map((name) => name.length));
  const groups = Object.entries(GROUPS).map(([key, heading]) => {
    const members = Object.entries(COMMANDS).filter(([, { group }]) => group === key);
    const lines = members.map(([name, { summary }]) => `  ${name.padEnd(width)}  ${summary}\n`);
    return `${heading}\n${lines.join('')}`;
  });
  return `Usage: vivarium <command>

${groups.join('\n')}
Name an ensemble with --connect HOST:PORT, with --url URL --ensemble NAME for a team server, or with --ensemble NAME
for a saved connection. VIVARIUM_CONNECT, VIVARIUM_URL and VIVARIUM_ENSEMBLE set a default.

  --help, -h     show this help, or a command's options and examples
  --version, -v  print the version
`;
}
