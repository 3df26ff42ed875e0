import { printable } from '@vivarium/host';
import { compareCopies, compareWithFolder } from '@vivarium/server';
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
  } = parseWithConnection(args, { exact: { type: 'boolean' }, with: { type: 'string' } }, true);
  if (sources.length === 0) throw new UsageError('name a backup or a data folder');
  const print = (line: string): void => printLine(printable(line));
  const folder = values.with;
  if (typeof folder === 'string') {
    if (connection !== null) throw new UsageError('--with: name either a folder or an ensemble, not both');
    if (folder === '') throw new UsageError('--with: name the restored folder');
    const isWhole = await readingFiles(({ signal }) => compareWithFolder(folder, { sources, print, signal }));
    return isWhole ? 0 : 1;
  }
  if (connection === null) throw noEnsemble();
  const outcomes = new Set<string>();
  const onCompared = (outcome: string): void => void outcomes.add(outcome);
  const hasAll = await readingFiles(({ signal }) =>
    compareCopies({ sources, connection, isExact: values.exact === true, print, onCompared, signal }),
  );
  if (hasAll) return 0;
  return outcomes.has('incomplete') ? 1 : 3;
}
