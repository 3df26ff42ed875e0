import { printable } from '@vivarium/host';
import { compareCopies } from '@vivarium/server';
import { readingFiles } from './check-files.ts';
import { noEnsemble, parseWithConnection } from './connection-flags.ts';
import { printLine } from './serve-page.ts';
import { UsageError } from './usage-error.ts';

/** Runs `vivarium compare`. */
export async function compareCommand(args: readonly string[]): Promise<number> {
  const {
    values,
    positionals: sources,
    connection,
  } = parseWithConnection(args, { exact: { type: 'boolean' } }, true);
  if (sources.length === 0) throw new UsageError('name a backup or a data folder');
  if (connection === null) throw noEnsemble();
  const print = (line: string): void => printLine(printable(line));
  const outcomes = new Set<string>();
  const onCompared = (outcome: string): void => void outcomes.add(outcome);
  const hasAll = await readingFiles(({ signal }) =>
    compareCopies({ sources, connection, isExact: values.exact === true, print, onCompared, signal }),
  );
  if (hasAll) return 0;
  return outcomes.has('incomplete') ? 1 : 3;
}
