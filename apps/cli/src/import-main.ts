import { IMPORT } from './commands/import/command.ts';
import { run } from './commands/import/import.ts';
import { runCommand } from './run-command.ts';

/** The launcher loads this module instead of `main.ts`, because it is packed by itself. */
export const runCommandLine = ([, ...args]: readonly string[]): Promise<number> =>
  runCommand('import', { ...IMPORT, load: async () => ({ run }) }, args);
