import { printable } from '@vivarium/host';
import { noEnsemble, parseWithConnection } from '../../flags/connection-flags.ts';
import { UsageError } from '../../flags/usage-error.ts';
import { readingFiles } from '../../terminal/reading-files.ts';
import { printLine } from '../../terminal/serve-page.ts';
import { compareCopies, compareWithFolder } from './compare-copies.ts';

/** Runs `vivarium compare`. */
export async function compareCommand(args: readonly string[]): Promise<number> {
  const {
    values,
    positionals: sources,
    connection,
  } = parseWithConnection(args, { exact: { type: 'boolean' }, with: { type: 'string' } }, true);
  if (sources.length === 0) throw new UsageError('specify a backup or data directory');
  const print = (line: string): void => printLine(printable(line));
  const isExact = values.exact === true;
  const folder = values.with;
  if (typeof folder === 'string') {
    if (connection !== null)
      throw new UsageError('--with: specify either a directory or an ensemble, not both');
    if (folder === '') throw new UsageError('--with: specify the restored directory');
    return exitCodeOf(
      await readingFiles(({ signal }) => compareWithFolder(folder, { sources, isExact, print, signal })),
    );
  }
  if (connection === null) throw noEnsemble();
  return exitCodeOf(
    await readingFiles(({ signal }) => compareCopies({ sources, connection, isExact, print, signal })),
  );
}

function exitCodeOf(outcomes: Awaited<ReturnType<typeof compareCopies>>): number {
  if (outcomes.includes('incomplete')) return 1;
  return outcomes.includes('unproven') ? 3 : 0;
}
