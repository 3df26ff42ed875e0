import type { Input } from '../../flags/command.ts';
import { UsageError } from '../../flags/usage-error.ts';
import type { Terminal } from '../../terminal/terminal.ts';
import type { FLAGS } from './command.ts';
import { checkStop } from './safe-to-stop.ts';
import { run as printOnce } from './status.ts';
import { watchStatus } from './watch-status.ts';

/** The launcher gives a command line without these flags to `status-main.ts`, which loads none of their code. */
export async function run(input: Input<typeof FLAGS>, terminal: Terminal): Promise<number> {
  const { watch, wait, 'safe-to-stop': [member, ...others] = [] } = input.flags;
  if (others.length > 0)
    throw new UsageError('--safe-to-stop checks only one member at a time. Specify it once');
  if (watch && member !== undefined) throw new UsageError('--watch cannot be combined with --safe-to-stop');
  if (member !== undefined) return checkStop(member, input.flags, terminal);
  if (wait !== undefined) throw new UsageError('--wait requires --safe-to-stop MEMBER');
  return watch ? watchStatus(input.flags, terminal) : printOnce(input, terminal);
}
