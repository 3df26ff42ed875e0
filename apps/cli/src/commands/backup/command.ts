import { parseBackupInterval } from '@vivarium/config';
import { storeFlags } from '../../flags/backup-flags.ts';
import type { Declaration } from '../../flags/command.ts';
import { JSON_FLAG, under } from '../../flags/flag.ts';
import { DIRECT_FLAGS } from '../../flags/target-flags.ts';

export const FLAGS = {
  ...storeFlags(''),
  ...JSON_FLAG,
  ...under(
    'These options do not create a backup. Without --connect, they cover all ensembles in the backup location.',
    {
      list: { help: 'list the backups, their restorable time ranges and their keys' },
      verify: { help: 'reread each backup and its transactions, and record the result' },
      identity: {
        value: 'FILE',
        multiple: true,
        help: 'age secret keys that let --verify load encrypted backups',
      },
      'max-age': {
        value: '26h',
        parse: parseBackupInterval,
        help: 'fail if the last verified backup is older or missing, or if stored transactions are more than 2 minutes behind',
      },
      'no-transactions': {
        help: 'let --max-age and --verify pass even if transactions are not being copied',
      },
      accept: { value: 'ID', help: 'accept a backup whose tree is flagged as lost, replaced or shrunk' },
    },
  ),
  ...DIRECT_FLAGS,
} as const;

export const BACKUP: Declaration = {
  group: 'recover',
  summary: 'back up a running ensemble to a directory or S3, or list backups',
  usage: [
    'backup --connect HOST:PORT,… --to DIR [options]',
    'backup --to DIR --list | --verify | --max-age 26h | --accept ID',
  ],
  description: `Saves the tree as a ZooKeeper snapshot, then loads it to verify it. Unencrypted backups expose every secret
in the tree.
It needs a direct connection, so it cannot use a team server.`,
  flags: FLAGS,
  exitCodes: `0 verified; 1 failed, incomplete, too old, invalid retention, or the tree has changed;
2 invalid arguments.`,
  examples: {
    'Back up, and delete old backups': 'backup --connect zk1:2181 --to /backups --keep 2d,7d,4w',
    'Fail if the last backup is too old': 'backup --to /backups --max-age 26h',
  },
};
