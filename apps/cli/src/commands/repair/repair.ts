import { parseArgs } from 'node:util';
import { type RepairOptions, repairFiles } from '@vivarium/server';
import { consumedByNpm } from '../../flags/npm-options.ts';
import { UsageError } from '../../flags/usage-error.ts';
import { FILE_OPTIONS, fileOptionsOf, readingFiles } from '../../terminal/reading-files.ts';

const OPTIONS = {
  ...FILE_OPTIONS,
  to: { type: 'string' },
  'dry-run': { type: 'boolean' },
  without: { type: 'string', multiple: true },
  member: { type: 'string' },
  salvage: { type: 'string' },
} as const;

/** Runs `vivarium repair`. */
export async function repairCommand(args: readonly string[]): Promise<number> {
  const options = parseRepairArguments(args);
  const write = (text: string): void => void process.stdout.write(text);
  await readingFiles((reading) => repairFiles({ ...options, ...reading, write }));
  return 0;
}

/** @throws UsageError */
function parseRepairArguments(args: readonly string[]): Omit<RepairOptions, 'write'> {
  const retained = consumedByNpm(Object.keys(OPTIONS), args, process.env);
  if (retained !== null) throw new UsageError(retained);
  const { values, positionals } = parsed(args);
  const files = fileOptionsOf(values, positionals);
  const { to = '', member, salvage, 'dry-run': isDry = false } = values;
  if (to === '' && !isDry)
    throw new UsageError('specify the new directory with --to DIR, or preview the repair with --dry-run');
  const without = (values.without ?? []).flatMap((text) => text.split(',')).map(zxidOf);
  const chosen = { ...(member !== undefined && { member }), ...(salvage !== undefined && { salvage }) };
  return { ...files, to: isDry ? null : to, without, ...chosen };
}

function parsed(args: readonly string[]) {
  try {
    return parseArgs({ args: [...args], options: OPTIONS, allowPositionals: true });
  } catch (error) {
    throw new UsageError((error as Error).message);
  }
}

/** Takes hex without 0x too, as in the names of the files. @throws UsageError */
function zxidOf(text: string): string {
  const hex = /^(?:0x)?([0-9a-f]{1,16})$/i.exec(text.trim())?.[1];
  if (hex === undefined)
    throw new UsageError(`--without ${text}: must be a zxid in hex, such as 0x1000011fc`);
  return `0x${hex.toLowerCase()}`;
}
