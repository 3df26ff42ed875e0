import { statusCommand } from './commands/status/status.ts';
import { ignoreStderrErrors, runCommand } from './run-command.ts';
import { STATUS_HELP } from './status-help.ts';

/** Runs `vivarium status …`. The launcher loads this module instead of `main.ts`, because it is packed as one file. */
export function runCommandLine([, ...args]: readonly string[]): Promise<number> {
  ignoreStderrErrors();
  return runCommand('status', { help: STATUS_HELP, run: statusCommand }, args);
}
