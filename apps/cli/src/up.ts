import { startDashboard } from '@vivarium/server';
import { keptByNpm } from './npm-options.ts';
import { printLine, servePage } from './serve-page.ts';
import { OPTIONS, parseUpArguments, upFlagValues } from './up-flags.ts';
import { UsageError } from './usage-error.ts';

/** Runs `vivarium up`: an ensemble in this process and its dashboard, until SIGTERM or SIGINT. */
export async function upCommand(args: readonly string[]): Promise<number> {
  const kept = keptByNpm(Object.keys(OPTIONS), args, process.env);
  if (kept !== null) throw new UsageError(kept);
  const options = parseUpArguments(args);
  return servePage(
    (signal) => startDashboard({ ...options, signal, print: printLine }),
    upFlagValues(args).open === true,
  );
}
