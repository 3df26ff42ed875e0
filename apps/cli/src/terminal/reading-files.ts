import { operatorMessage, StartError } from '@vivarium/host';
import { onStopSignal } from '@vivarium/platform';
import { type CheckOptions, checkFiles, exitCodeOf } from '@vivarium/server';
import { UsageError } from '../flags/usage-error.ts';
import { COULD_NOT_CHECK, clearProgress, progressLine } from './progress-line.ts';

const INT_MAX = 2 ** 31 - 1;

/** Flags of `open` and `repair` that say how to read the files. */
export const FILE_OPTIONS = {
  'max-unpacked': { type: 'string' },
  'jute-maxbuffer': { type: 'string' },
} as const;

/** @throws UsageError */
export function fileOptionsOf(
  values: { readonly 'max-unpacked'?: string; readonly 'jute-maxbuffer'?: string },
  paths: readonly string[],
): Pick<CheckOptions, 'paths' | 'maxBuffer' | 'unpackedBytesMax'> {
  if (paths.length === 0) throw new UsageError('specify a data directory, snapshot, archive or backup');
  const { 'max-unpacked': unpacked, 'jute-maxbuffer': buffer } = values;
  const maxBuffer = buffer === undefined ? undefined : sizeOf('jute-maxbuffer', buffer);
  if (maxBuffer !== undefined && maxBuffer > INT_MAX)
    throw new UsageError(`--jute-maxbuffer ${buffer}: must be at most ${INT_MAX} bytes`);
  return {
    paths,
    unpackedBytesMax: unpacked === undefined ? undefined : sizeOf('max-unpacked', unpacked),
    ...(maxBuffer === undefined ? {} : { maxBuffer }),
  };
}

/** Accepts hex too, in which jute.maxbuffer is often written. @throws UsageError */
function sizeOf(flag: string, text: string): number {
  const [, number, unit = ''] = /^(0x[0-9a-f]+|\d+(?:\.\d+)?) ?(?:([kmgt])i?)?b?$/i.exec(text) ?? [];
  const bytes = Math.floor(Number(number) * 1024 ** ['', 'k', 'm', 'g', 't'].indexOf(unit.toLowerCase()));
  if (!(bytes > 0)) throw new UsageError(`--${flag} ${text}: must be a size such as 4194304, 500M or 20G`);
  return bytes;
}

/** Runs `work` with progress on standard error. A signal ends it in a way that removes its temporary files. */
export async function readingFiles<T>(
  work: (options: Required<Pick<CheckOptions, 'signal' | 'onProgress'>>) => Promise<T>,
): Promise<T> {
  const stop = new AbortController();
  onStopSignal(() => stop.abort());
  // A closed pipe, as after `| head`, must not end the process in the middle of a copy.
  for (const output of [process.stdout, process.stderr]) output.on('error', () => undefined);
  const startMs = performance.now();
  const show = progressLine(1_000, 1_000);
  const onProgress: CheckOptions['onProgress'] = ({ readBytes, totalBytes }) => {
    if (readBytes === totalBytes) clearProgress();
    else show(`Reading: ${Math.floor((100 * readBytes) / totalBytes)}%`, performance.now() - startMs);
  };
  try {
    return await work({ signal: stop.signal, onProgress });
  } catch (error) {
    throw stop.signal.aborted ? new StartError('interrupted') : error;
  } finally {
    clearProgress();
  }
}

/** Runs `vivarium open --json`, with the exit codes of `vivarium doctor`. */
export async function printVerdict(parse: () => CheckOptions): Promise<number> {
  try {
    const report = await readingFiles((reading) => checkFiles({ ...parse(), ...reading }));
    process.stdout.write(`${JSON.stringify(report, null, 2)}\n`);
    return exitCodeOf(report);
  } catch (error) {
    const knownError = error instanceof UsageError ? error.message : operatorMessage(error);
    process.stderr.write(`vivarium open: ${knownError ?? (error as Error).stack}\n`);
    return COULD_NOT_CHECK;
  }
}
