import { IMPORT_SOURCES_MAX } from '@vivarium/contract';
import { omitUnset } from '@vivarium/platform';
import { inTerminal } from '../../client/command-api.ts';
import type { Input } from '../../flags/command.ts';
import { znodePath } from '../../flags/flag.ts';
import { targetOf } from '../../flags/target-flags.ts';
import { UsageError } from '../../flags/usage-error.ts';
import type { Terminal } from '../../terminal/terminal.ts';
import type { FLAGS } from './command.ts';
import { type ImportOptions, type ImportReport, importTree } from './import-tree.ts';

const EXIT_CODES: Readonly<Record<ImportReport['outcome'], number>> = {
  done: 0,
  incomplete: 1,
  rejected: 1,
  uncompared: 3,
  differs: 4,
};

export async function run({ flags, operands }: Input<typeof FLAGS>, terminal: Terminal): Promise<number> {
  const [source, ...overrides] = operands;
  if (!source || overrides.includes('') || operands.length > IMPORT_SOURCES_MAX)
    throw new UsageError(`specify 1 to ${IMPORT_SOURCES_MAX} SOURCE arguments`);
  const via = await targetOf(flags, terminal);
  if (flags.target === undefined) throw new UsageError('specify the znode to import into with --target PATH');
  const target = znodePath('--target', flags.target);
  const { reason, ticket, confirm, profile, format, encoding, json = false, write = false } = flags;
  const preview = flags['dry-run'] ? 'preview' : 'write';
  const mode = flags.check ? 'check' : preview;
  if (json && mode === 'write' && !write)
    throw new UsageError('--json requires --write, --dry-run or --check');
  const header = flags.header ? 'true' : undefined;
  const report = await importTree({
    ...inTerminal(via, terminal, json),
    access: mode === 'write' ? 'write' : 'read',
    source,
    overrides,
    target,
    reading: omitUnset<ImportOptions['reading']>({ format, encoding, header, profile }),
    mode,
    prunes: flags.prune === true,
    keepsLineBreaks: flags['keep-line-breaks'] === true,
    showsValues: flags.diff === true,
    flags: Object.keys(flags),
    unlockReason: flags.unlock,
    guard: omitUnset<ImportOptions['guard']>({ reason, ticket, confirm }),
    confirm: async () => write || terminal.confirmName(target),
  });
  if (json) terminal.printJson(report);
  else if (report.outcome === 'rejected' && mode === 'write') terminal.print('Nothing was written.');
  return EXIT_CODES[report.outcome];
}
