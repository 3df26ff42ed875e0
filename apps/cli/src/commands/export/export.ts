import { inTerminal } from '../../client/command-api.ts';
import type { Input } from '../../flags/command.ts';
import { znodePath } from '../../flags/flag.ts';
import { targetOf } from '../../flags/target-flags.ts';
import { UsageError } from '../../flags/usage-error.ts';
import type { Terminal } from '../../terminal/terminal.ts';
import type { FLAGS } from './command.ts';
import { exportTree } from './export-tree.ts';

export async function run({ flags, operands }: Input<typeof FLAGS>, terminal: Terminal): Promise<number> {
  const [operand, ...more] = operands;
  if (!operand || more.length > 0) throw new UsageError('specify exactly one PATH');
  const via = await targetOf(flags, terminal);
  const path = znodePath('PATH', operand);
  const { to, exclude = [], json = false, 'drop-acls': dropsAcls = false } = flags;
  if (!to) throw new UsageError('specify the directory or file to write with --to DEST');
  if (exclude.includes('')) throw new UsageError('--exclude: the pattern must not be empty');
  const report = await exportTree({
    ...inTerminal(via, terminal, json),
    access: 'read',
    path,
    to,
    exclude,
    dropsAcls,
  });
  if (json) terminal.printJson(report);
  return report.outcome === 'done' ? 0 : 1;
}
