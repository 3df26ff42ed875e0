import { inTerminal, parseTransfer, znodePath } from '../../flags/transfer-flags.ts';
import { UsageError } from '../../flags/usage-error.ts';
import { exportTree } from './export-tree.ts';

const OPTIONS = {
  to: { type: 'string' },
  exclude: { type: 'string', multiple: true },
  'drop-acls': { type: 'boolean' },
} as const;

/** Runs `vivarium export`. */
export async function exportCommand(args: readonly string[]): Promise<number> {
  const { operand, flags, via } = parseTransfer(args, OPTIONS, 'PATH');
  const path = znodePath('PATH', operand);
  const { to, exclude = [], json = false, 'drop-acls': dropsAcls = false } = flags;
  if (!to) throw new UsageError('specify the directory or file to write with --to DEST');
  if (exclude.includes('')) throw new UsageError('--exclude: the pattern must not be empty');
  const report = await inTerminal('export', json, (terminal) =>
    exportTree({ ...terminal, via, path, to, exclude, dropsAcls }),
  );
  return report?.outcome === 'done' ? 0 : 1;
}
