import { checkFiles, exitCodeOf, openFiles } from '@vivarium/server';
import type { Input } from '../../flags/command.ts';
import { fileOptionsOf } from '../../flags/file-flags.ts';
import { firstGiven } from '../../flags/flag.ts';
import { pageOptionsOf } from '../../flags/page-flags.ts';
import { SOURCE_FLAGS, sourceOf } from '../../flags/source-flags.ts';
import { UsageError } from '../../flags/usage-error.ts';
import { readingFiles } from '../../terminal/reading-files.ts';
import { servePage, urlPrinter } from '../../terminal/serve-page.ts';
import type { Terminal } from '../../terminal/terminal.ts';
import type { FLAGS } from './command.ts';

export async function run({ flags, operands }: Input<typeof FLAGS>, terminal: Terminal): Promise<number> {
  const choosing = firstGiven(SOURCE_FLAGS, flags);
  if (choosing !== undefined && flags.json)
    throw new UsageError(
      `--json cannot be combined with --${choosing}; use "vivarium backup --verify" to check backups`,
    );
  const files =
    choosing === undefined
      ? fileOptionsOf(flags, operands)
      : { paths: [], chosen: sourceOf(flags, operands) };
  const options = { ...pageOptionsOf(flags), ...files };
  if (flags.json) {
    const report = await readingFiles(terminal, (reading) => checkFiles({ ...options, ...reading }));
    terminal.printJson(report, 2);
    return exitCodeOf(report);
  }
  // Until the page is served, a signal ends the process at once; that also removes what was unpacked.
  return servePage(
    await openFiles({ ...options, print: urlPrinter(terminal) }),
    flags.open === true,
    terminal,
  );
}
