import { STATUS } from './commands/status/command.ts';
import { run } from './commands/status/status.ts';
import { runCommand } from './run-command.ts';

/** For a plain `status`, the launcher loads this module instead of `main.ts`, because it is packed by itself. */
export const runCommandLine = ([, ...args]: readonly string[]): Promise<number> =>
  runCommand('status', { ...STATUS, load: async () => ({ run }) }, args);
