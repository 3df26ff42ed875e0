import { exportTree } from '@vivarium/server';
import { UsageError } from '../usage-error.ts';
import { inTerminal, parseTransfer, znodePath } from './transfer-flags.ts';

const OPTIONS = { to: { type: 'string' } } as const;

/** Runs `vivarium export`. */
export async function exportCommand(args: readonly string[]): Promise<number> {
  const { operand, flags, via } = parseTransfer(args, OPTIONS, 'PATH');
  const path = znodePath('PATH', operand);
  const { to, json = false } = flags;
  if (!to) throw new UsageError('specify the directory or file to write with --to DEST');
  const report = await inTerminal('export', json, (terminal) => exportTree({ ...terminal, via, path, to }));
  return report?.outcome === 'done' ? 0 : 1;
}
