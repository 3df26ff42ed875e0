import type { Declaration } from '../../flags/command.ts';
import { FILE_FLAGS } from '../../flags/file-flags.ts';

export const FLAGS = {
  to: { value: 'DIR', help: 'new dataDir, readable only by you; must not already exist' },
  'dry-run': { help: 'print what would be lost without writing anything' },
  without: { value: 'ZXID', multiple: true, help: 'omit this oversized transaction; repeatable' },
  salvage: {
    value: 'FILE',
    help: 'keep the transactions after the corruption in this log or set-aside file',
  },
  member: { value: 'NAME', help: 'member to repair, if PATH contains several' },
  ...FILE_FLAGS,
} as const;

export const REPAIR: Declaration = {
  group: 'recover',
  summary: 'create a startable data directory from a corrupt one, and list any losses',
  usage: ['repair PATH --to DIR [options]'],
  description: `Creates a startable data directory from one that fails to start, and lists every lost transaction.
PATH is never modified. Use this only if "vivarium open" shows that no intact member remains.`,
  flags: FLAGS,
  syntax: 'operands',
  examples: {
    'See what a repair would lose': 'repair /var/lib/zookeeper --dry-run',
    'Write the repaired directory': 'repair /var/lib/zookeeper --to repaired',
  },
};
