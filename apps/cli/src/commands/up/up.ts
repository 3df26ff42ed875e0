import { startDashboard } from '@vivarium/server';
import { consumedByNpm } from '../../flags/npm-options.ts';
import { UsageError } from '../../flags/usage-error.ts';
import { printLine, servePage } from '../../terminal/serve-page.ts';
import { OPTIONS, parseUpArguments, upFlagValues } from './up-flags.ts';

/** Runs `vivarium up`: an ensemble in this process and its dashboard, until SIGTERM or SIGINT. */
export async function upCommand(args: readonly string[]): Promise<number> {
  const retained = consumedByNpm(Object.keys(OPTIONS), args, process.env);
  if (retained !== null) throw new UsageError(retained);
  const options = parseUpArguments(args);
  return servePage(
    (signal) => startDashboard({ ...options, signal, print: printLine }),
    upFlagValues(args).open === true,
  );
}
