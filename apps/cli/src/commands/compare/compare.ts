import type { Input } from '../../flags/command.ts';
import { firstGiven } from '../../flags/flag.ts';
import { DIRECT_FLAGS, directTargetOf } from '../../flags/target-flags.ts';
import { UsageError } from '../../flags/usage-error.ts';
import { readingFiles } from '../../terminal/reading-files.ts';
import type { Terminal } from '../../terminal/terminal.ts';
import type { FLAGS } from './command.ts';
import { compareCopies, compareWithFolder } from './compare-copies.ts';

export async function run(
  { flags, operands: sources }: Input<typeof FLAGS>,
  terminal: Terminal,
): Promise<number> {
  const { with: folder } = flags;
  if (sources.length === 0) throw new UsageError('specify a backup or data directory');
  if (folder !== undefined && firstGiven(DIRECT_FLAGS, flags) !== undefined)
    throw new UsageError('--with: specify either a directory or an ensemble, not both');
  if (folder === '') throw new UsageError('--with: specify the restored directory');
  const options = { sources, isExact: flags.exact === true, print: terminal.print };
  const outcomes = await readingFiles(terminal, async ({ signal }) =>
    folder === undefined
      ? compareCopies({ ...options, connection: await directTargetOf(flags, terminal), signal })
      : compareWithFolder(folder, { ...options, signal }),
  );
  if (outcomes.includes('incomplete')) return 1;
  return outcomes.includes('unproven') ? 3 : 0;
}
