import { printLog, printSnapshot } from '@vivarium/host';
import { UsageError } from '../../flags/usage-error.ts';

type Print = (file: string, line: (text: string) => void) => Promise<unknown>;

/** Runs `vivarium log print FILE`: prints the transactions of a log, Apache's or ours. */
export const logCommand = (args: readonly string[]) => printed('log', args, printLog);

/** Runs `vivarium snapshot print FILE`: prints the znodes and sessions of a snapshot, Apache's or ours. */
export const snapshotCommand = (args: readonly string[]) => printed('snapshot', args, printSnapshot);

/** Runs `vivarium <name> print FILE`. Throws UsageError for wrong arguments, and passes on errors from `print`. */
async function printed(name: string, args: readonly string[], print: Print): Promise<number> {
  const [verb, file, ...more] = args;
  if (verb !== 'print' || file === undefined || more.length > 0)
    throw new UsageError(`usage: "vivarium ${name} print FILE"`);
  // The reader of a pipe may stop early, as `head` does. There is nothing left to do then.
  process.stdout.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code !== 'EPIPE') throw error;
    process.exit(0);
  });
  await print(file, (line) => process.stdout.write(`${line}\n`));
  return 0;
}
