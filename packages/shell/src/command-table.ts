import type { Command } from './command.ts';
import { ENSEMBLE_COMMANDS } from './commands/ensemble.ts';
import { QUOTA_COMMANDS } from './commands/quota.ts';
import { READ_COMMANDS } from './commands/read.ts';
import { SUBTREE_COMMANDS } from './commands/subtree.ts';
import { WATCH_COMMANDS } from './commands/watch.ts';
import { WRITE_COMMANDS } from './commands/write.ts';

/** Commands that need a session, by name. */
export const COMMANDS: ReadonlyMap<string, Command> = new Map(
  [
    ...READ_COMMANDS,
    ...SUBTREE_COMMANDS,
    ...WRITE_COMMANDS,
    ...QUOTA_COMMANDS,
    ...WATCH_COMMANDS,
    ...ENSEMBLE_COMMANDS,
  ].map((command) => [command.name, command]),
);

export const onlyReads = (name: string): boolean => COMMANDS.get(name)?.right === 'view';

/** Commands that control the shell itself, mapped to the usage text of their arguments. */
export const OWN_COMMANDS: ReadonlyMap<string, string> = new Map([
  ['close', ''],
  ['connect', 'host:port'],
  ['exit', ''],
  ['help', ''],
  ['history', ''],
  ['printwatches', 'on|off'],
  ['quit', ''],
  ['redo', 'cmdno'],
]);

/** Name and arguments of a command. */
export interface CommandUsage {
  readonly name: string;
  readonly usage: string;
}

/** All commands, in the order of zkCli.sh's list. */
export const COMMAND_LIST: readonly CommandUsage[] = [
  ...COMMANDS.values().map(({ name, usage }) => ({ name, usage })),
  ...[...OWN_COMMANDS].map(([name, usage]) => ({ name, usage })),
].sort((a, b) => (a.name < b.name ? -1 : 1));

const usageOf = (commands: readonly CommandUsage[]): string[] => [
  'ZooKeeper -server host:port -client-configuration properties-file cmd args',
  ...commands.map(({ name, usage }) => `\t${name} ${usage}`),
];

/** Usage text that zkCli.sh prints for an unknown command, up to 3.9. */
export const USAGE_LINES: readonly string[] = usageOf(
  COMMAND_LIST.filter(({ name }) => name !== 'exit' && COMMANDS.get(name)?.isOurs !== true),
);

/** Output of `help`, which also has the commands that zkCli.sh lacks. */
export const HELP_LINES: readonly string[] = usageOf(COMMAND_LIST);
