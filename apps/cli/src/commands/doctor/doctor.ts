import { parseDuration } from '@vivarium/config';
import { operatorMessage } from '@vivarium/host';
import { onStopSignal } from '@vivarium/platform';
import { type DoctorOptions, exitCodeOf, printReport, printSummary, runDoctor } from '@vivarium/server';
import { DAY_MS } from '@vivarium/timeline';
import { noEnsemble, parseWithConnection } from '../../flags/connection-flags.ts';
import { UsageError } from '../../flags/usage-error.ts';
import { COULD_NOT_CHECK, clearProgress, progressLine } from '../../terminal/progress-line.ts';

const DEFAULT_FOR_MS = 15_000;
/** Without `--for`, the run goes on for up to this long in all while checks are open, ms. */
const SETTLE_MAX_MS = 600_000;
const FOR_MAX_MS = DAY_MS;
/** Interval of progress lines if standard error is no terminal, ms. */
const LOGGED_MS = 5_000;

const OWN = { for: { type: 'string' }, json: { type: 'boolean' }, verbose: { type: 'boolean' } } as const;

/** Runs `vivarium doctor`. */
export async function doctorCommand(args: readonly string[]): Promise<number> {
  const stop = new AbortController();
  onStopSignal(() => stop.abort());
  // A closed pipe must not end the process before its temporary folder is removed.
  for (const output of [process.stdout, process.stderr]) output.on('error', () => undefined);
  const print = (line: string): void => void process.stderr.write(`${line}\n`);
  try {
    const { isJson, isVerbose, ...options } = parseDoctorArguments(args);
    const onProgress = progressPrinter(options);
    const report = await runDoctor({ ...options, print, onProgress, signal: stop.signal }).finally(
      clearProgress,
    );
    const text = isVerbose ? printReport(report, 'text') : printSummary(report);
    process.stdout.write(isJson ? `${JSON.stringify(report, null, 2)}\n` : text);
    return exitCodeOf(report);
  } catch (error) {
    const knownError = error instanceof UsageError ? error.message : operatorMessage(error);
    print(`vivarium doctor: ${stop.signal.aborted ? 'interrupted' : (knownError ?? (error as Error).stack)}`);
    return COULD_NOT_CHECK;
  }
}

/** @throws UsageError */
export function parseDoctorArguments(
  args: readonly string[],
): DoctorOptions & Readonly<Record<'isJson' | 'isVerbose', boolean>> {
  const { values, connection } = parseWithConnection(args, OWN);
  if (connection === null) throw noEnsemble();
  const time =
    typeof values.for === 'string'
      ? { forMs: durationOf(values.for) }
      : { forMs: DEFAULT_FOR_MS, overtimeMs: SETTLE_MAX_MS - DEFAULT_FOR_MS };
  return { ...connection, ...time, isJson: values.json === true, isVerbose: values.verbose === true };
}

/** @throws UsageError */
function durationOf(text: string): number {
  // A bare number means seconds.
  const ms = parseDuration(text) ?? parseDuration(`${text}s`);
  if (ms === null || ms < 1_000 || ms > FOR_MAX_MS)
    throw new UsageError(`--for ${text}: must be a duration from 1s to 24h, such as 60s or 5m`);
  return ms;
}

function progressPrinter({ forMs, overtimeMs }: DoctorOptions): NonNullable<DoctorOptions['onProgress']> {
  const show = progressLine(Math.max(LOGGED_MS, forMs / 20));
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
