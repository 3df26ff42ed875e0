import { exitCodeOf, printReport, printSummary } from '@vivarium/server';
import type { Input } from '../../flags/command.ts';
import { directTargetOf } from '../../flags/target-flags.ts';
import type { Terminal } from '../../terminal/terminal.ts';
import { type DoctorOptions, runDoctor } from './check-up.ts';
import type { FLAGS } from './command.ts';

const DEFAULT_FOR_MS = 15_000;
/** Without `--for`, the run goes on for up to this long in all while checks are open, ms. */
const SETTLE_MAX_MS = 600_000;
/** Interval of progress lines if standard error is no terminal, ms. */
const LOGGED_MS = 5_000;

export async function run({ flags }: Input<typeof FLAGS>, terminal: Terminal): Promise<number> {
  const options = await doctorOptionsOf(flags, terminal);
  const onProgress = progressPrinter(options, terminal);
  const report = await runDoctor({
    ...options,
    print: terminal.notify,
    onProgress,
    signal: terminal.catchStop(),
  });
  if (flags.json) terminal.printJson(report, 2);
  else terminal.write(flags.verbose ? printReport(report, 'text') : printSummary(report));
  return exitCodeOf(report);
}

/** @throws UsageError */
export async function doctorOptionsOf(
  flags: Input<typeof FLAGS>['flags'],
  terminal: Terminal,
): Promise<DoctorOptions> {
  const time = flags.for
    ? { forMs: flags.for }
    : { forMs: DEFAULT_FOR_MS, overtimeMs: SETTLE_MAX_MS - DEFAULT_FOR_MS };
  return { ...(await directTargetOf(flags, terminal)), ...time, alertsFile: flags.alerts };
}

function progressPrinter(
  { forMs, overtimeMs }: DoctorOptions,
  terminal: Terminal,
): NonNullable<DoctorOptions['onProgress']> {
  const show = terminal.loggedProgress(Math.max(LOGGED_MS, forMs / 20));
  const seconds = (ms: number): number => Math.round(ms / 1_000);
  const limit = overtimeMs === undefined ? '' : ` of at most ${seconds(forMs + overtimeMs)}`;
  return ({ elapsedMs, findings, open }) => {
    const line =
      elapsedMs > forMs && open.length > 0
        ? `Waiting: ${seconds(elapsedMs)}${limit} s, ${open.length} pending (${open[0]})`
        : `Watching: ${seconds(Math.min(elapsedMs, forMs))} of ${seconds(forMs)} s, ${findings} found so far`;
    show(line, elapsedMs);
  };
}
