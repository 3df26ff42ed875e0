import { StartError } from '@vivarium/host';
import type { CheckOptions } from '@vivarium/server';
import type { Terminal } from './terminal.ts';

/** Runs `work` with progress on standard error. A signal ends it in a way that removes its temporary files. */
export function readingFiles<T>(
  terminal: Terminal,
  work: (options: Required<Pick<CheckOptions, 'signal' | 'onProgress'>>) => Promise<T>,
): Promise<T> {
  const signal = terminal.catchStop();
  const startMs = performance.now();
  const show = terminal.loggedProgress(1_000, 1_000);
  const onProgress: CheckOptions['onProgress'] = ({ readBytes, totalBytes }) => {
    if (readBytes === totalBytes) terminal.showProgress(null);
    else show(`Reading: ${Math.floor((100 * readBytes) / totalBytes)}%`, performance.now() - startMs);
  };
  return work({ signal, onProgress }).catch((error: unknown) => {
    throw signal.aborted ? new StartError('interrupted') : error;
  });
}
