import type { Declaration } from '../../flags/command.ts';
import { under, wrong } from '../../flags/flag.ts';
import { SOURCE_FLAGS } from '../../flags/source-flags.ts';
import { DIRECT_FLAGS } from '../../flags/target-flags.ts';
import { confirmationFlags, WRITE_FLAGS } from '../../flags/write-flags.ts';

export const FOR_FOLDER = under('New data directory', {
  to: { value: 'DIR', help: 'new data directory; must be empty or not exist' },
  'chroot-only': { help: 'restore a backup of a chroot, although the new tree will contain nothing else' },
  epoch: {
    value: 'N',
    help: 'new epoch (default: at least 1000 above the last known epoch)',
    parse: (text: string) => (/^\d{1,10}$/.test(text) ? Number(text) : wrong('must be a whole number')),
  },
  persistent: { help: 'convert container and TTL znodes to persistent znodes, for ZooKeeper 3.4' },
  keeper: { help: 'print the ClickHouse Keeper steps even if SOURCE is not identified as Keeper' },
});

export const FOR_SUBTREE = under(
  "With --subtree, it writes to a running ensemble instead, after showing a preview and asking for the znode's name.",
  {
    subtree: { value: 'PATH', help: 'subtree to restore' },
    prune: { help: 'also delete znodes that were created later' },
    ...WRITE_FLAGS,
    ...confirmationFlags('restore'),
  },
);

export const FLAGS = {
  ...SOURCE_FLAGS,
  'accept-loss': {
    help: 'restore even if writes may be missing, as for a point that SOURCE does not reach, and report which',
  },
  ...FOR_FOLDER,
  ...FOR_SUBTREE,
  ...DIRECT_FLAGS,
  ensemble: {
    value: 'NAME',
    help: 'ensemble to restore, if SOURCE or the file of --connect-config contains several',
  },
} as const;

export const RESTORE: Declaration = {
  group: 'recover',
  summary: 'restore a backup or point in time to a new data directory, or restore a subtree',
  usage: [
    'restore [SOURCE] --to DIR [--at ZXID|TIME] [options]',
    'restore [SOURCE] --subtree PATH --connect HOST:PORT,… [--at ZXID|TIME] [options]',
  ],
  description: `Creates a data directory for a new ensemble. It drops sessions and ephemeral znodes, preserves sequence counters,
and raises the epoch. SOURCE keeps its data. It can be a backup, a downloaded backup, a backup directory, a member's
data directory (DATA or DATA,LOGS), or a Vivarium data directory with tap history (default: .vivarium).`,
  flags: FLAGS,
  syntax: 'operands',
  interrupted: 'interrupted; nothing was written',
  examples: {
    'Create a data directory from the newest backup': 'restore /backups --to restored',
    'Preview bringing back a subtree':
      'restore /backups --subtree /app --at "10m ago" --connect zk1:2181 --dry-run',
  },
};
