import { repairFiles } from '@vivarium/server';
import type { Input } from '../../flags/command.ts';
import { fileOptionsOf } from '../../flags/file-flags.ts';
import { UsageError } from '../../flags/usage-error.ts';
import { readingFiles } from '../../terminal/reading-files.ts';
import type { Terminal } from '../../terminal/terminal.ts';
import type { FLAGS } from './command.ts';

export async function run({ flags, operands }: Input<typeof FLAGS>, terminal: Terminal): Promise<number> {
  const files = fileOptionsOf(flags, operands);
  const { to = '', member, salvage, 'dry-run': isDry = false } = flags;
  if (to === '' && !isDry)
    throw new UsageError('specify the new directory with --to DIR, or preview the repair with --dry-run');
  const without = (flags.without ?? []).flatMap((text) => text.split(',')).map(zxidOf);
  const chosen = { ...(member !== undefined && { member }), ...(salvage !== undefined && { salvage }) };
  const options = { ...files, to: isDry ? null : to, without, ...chosen, write: terminal.write };
  await readingFiles(terminal, (reading) => repairFiles({ ...options, ...reading }));
  return 0;
}

/** Takes hex without 0x too, as in the names of the files. @throws UsageError */
function zxidOf(text: string): string {
  const hex = /^(?:0x)?([0-9a-f]{1,16})$/i.exec(text.trim())?.[1];
  if (hex === undefined)
    throw new UsageError(`--without ${text}: must be a zxid in hex, such as 0x1000011fc`);
  return `0x${hex.toLowerCase()}`;
}
