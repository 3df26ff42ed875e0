import { CHOSEN_FORMATS, IMPORT_SOURCES_MAX } from '@vivarium/contract';
import { omitUnset } from '@vivarium/platform';
import { inTerminal, parseTransfer, znodePath } from '../../flags/transfer-flags.ts';
import { UsageError } from '../../flags/usage-error.ts';
import { confirmName } from '../../terminal/confirm-name.ts';
import { type ImportOptions, type ImportReport, importTree } from './import-tree.ts';

const OPTIONS = {
  target: { type: 'string' },
  prune: { type: 'boolean' },
  diff: { type: 'boolean' },
  'dry-run': { type: 'boolean' },
  check: { type: 'boolean' },
  write: { type: 'boolean' },
  unlock: { type: 'string' },
  reason: { type: 'string' },
  ticket: { type: 'string' },
  confirm: { type: 'string' },
  'allow-broken': { type: 'boolean' },
  'allow-harmful': { type: 'boolean' },
  'allow-unchecked': { type: 'boolean' },
  'keep-line-breaks': { type: 'boolean' },
  format: { type: 'string' },
  profile: { type: 'string' },
  encoding: { type: 'string' },
  header: { type: 'boolean' },
} as const;

const EXIT_CODES: Readonly<Record<ImportReport['outcome'], number>> = {
  done: 0,
  incomplete: 1,
  rejected: 1,
  uncompared: 3,
  differs: 4,
};

/** Runs `vivarium import`. */
export async function importCommand(args: readonly string[]): Promise<number> {
  const {
    operand: source,
    more: overrides,
    flags,
    via,
  } = parseTransfer(args, OPTIONS, 'SOURCE', IMPORT_SOURCES_MAX);
  if (flags.target === undefined) throw new UsageError('specify the znode to import into with --target PATH');
  const target = znodePath('--target', flags.target);
  const { reason, ticket, confirm, profile, json = false, write = false } = flags;
  const preview = flags['dry-run'] ? 'preview' : 'write';
  const mode = flags.check ? 'check' : preview;
  if (json && mode === 'write' && !write)
    throw new UsageError('--json requires --write, --dry-run or --check');
  const reading = omitUnset<ImportOptions['reading']>({
    format: oneOf('--format', flags.format, CHOSEN_FORMATS),
    encoding: oneOf('--encoding', flags.encoding, ['gbk', 'latin1'] as const),
    header: flags.header ? 'true' : undefined,
    profile,
  });
  const report = await inTerminal('import', json, (terminal) =>
    importTree({
      ...terminal,
      via,
      source,
      overrides,
      target,
      reading,
      mode,
      prunes: flags.prune === true,
      keepsLineBreaks: flags['keep-line-breaks'] === true,
      showsValues: flags.diff === true,
      allowsBroken: flags['allow-broken'] === true,
      allowsUnchecked: flags['allow-unchecked'] === true,
      unlockReason: flags.unlock,
      guard: omitUnset<ImportOptions['guard']>({ reason, ticket, confirm, harmful: flags['allow-harmful'] }),
      confirm: async () => write || confirmName(target, terminal.signal),
    }),
  );
  if (report?.outcome === 'rejected' && mode === 'write' && !json)
    process.stdout.write('Nothing was written.\n');
  return report === null ? 1 : EXIT_CODES[report.outcome];
}

function oneOf<Choice extends string>(
  name: string,
  typed: string | undefined,
  choices: readonly Choice[],
): Choice | undefined {
  const chosen = choices.find((each) => each === typed);
  if (typed !== chosen) throw new UsageError(`${name} ${typed}: must be one of ${choices.join(', ')}`);
  return chosen;
}
