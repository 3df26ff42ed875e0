import type { Outcome } from '@vivarium/shell';
import { scriptLines } from './script-lines.ts';

/** The language has no comments, but scripts contain them. They are reported as unknown commands. */
export const REMARK = /^\s*(#|\/\/)/;

/**
 * Runs the lines of standard input, and returns the exit code: that of the last command, or 1 if an earlier one failed.
 * @param run returns null for a line without a command
 * @param isGarbled whether a line that is not UTF-8 must not run
 */
export async function runScript(
  run: (text: string) => Promise<Pick<Outcome, 'exitCode' | 'quits'> | null>,
  isGarbled: (text: string) => boolean,
): Promise<number> {
  let exitCode = 0;
  let failedLine: number | undefined;
  for await (const { number, text, error } of scriptLines(process.stdin)) {
    // A later line may delete what this one should have replaced.
    if (error !== null && (error.problem === 'zero' || isGarbled(text))) {
      const cause =
        error.problem === 'zero' ? `: ${error.message}` : ', which is not UTF-8. Save the script as UTF-8';
      process.stderr.write(`Stopped before line ${number}${cause}.\n`);
      return 1;
    }
    const outcome = await run(text);
    if (outcome === null) continue;
    ({ exitCode } = outcome);
    if (exitCode !== 0 && !REMARK.test(text)) failedLine ??= number;
    if (outcome.quits) break;
  }
  if (failedLine === undefined || exitCode !== 0) return exitCode;
  process.stderr.write(
    `Exiting with 1, because line ${failedLine} failed. If a command may fail, run it separately and ignore its exit code.\n`,
  );
  return 1;
}
