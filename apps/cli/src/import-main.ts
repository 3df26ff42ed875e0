import { importCommand } from './commands/import/import.ts';
import { ignoreStderrErrors, runCommand } from './run-command.ts';
import { IMPORT_HELP } from './transfer/transfer-help.ts';

/** Runs `vivarium import …`. The launcher loads this module instead of `main.ts`, because it is packed by itself. */
export function runCommandLine([, ...args]: readonly string[]): Promise<number> {
  ignoreStderrErrors();
  return runCommand('import', { help: IMPORT_HELP, run: importCommand }, args);
}
