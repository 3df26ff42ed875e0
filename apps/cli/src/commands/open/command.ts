import type { Declaration } from '../../flags/command.ts';
import { FILE_FLAGS } from '../../flags/file-flags.ts';
import { under } from '../../flags/flag.ts';
import { PAGE_FLAGS } from '../../flags/page-flags.ts';
import { SOURCE_FLAGS } from '../../flags/source-flags.ts';

export const FLAGS = {
  ...PAGE_FLAGS,
  json: { help: 'print the findings in "vivarium doctor" format and exit' },
  ...FILE_FLAGS,
  ...under('Options that select a tree, as in "vivarium restore"', SOURCE_FLAGS),
} as const;

export const OPEN: Declaration = {
  group: 'recover',
  summary: 'inspect the files of stopped or broken members',
  usage: ['open PATH… [options]', 'open --s3 FILE [ID] [--identity FILE] [--at ZXID|TIME]'],
  description: `Opens the files of stopped or broken members in the dashboard, showing whether they can start, their tree,
and every earlier state in their logs. The files are never modified.

PATH is one of
  a directory    a dataDir, its version-2, or a directory containing one or more members
  DATA,LOGS      both directories of a member that uses dataLogDir
  a file         a snapshot (also .gz or .snappy), a transaction log, a .tar.gz, a .tar or a .zip
  a backup       a directory created by "vivarium backup"`,
  flags: FLAGS,
  syntax: 'operands',
  isCheck: (args) => args.includes('--json'),
  examples: {
    "Inspect a stopped member's files": 'open /var/lib/zookeeper --open',
    'Check them in a script': 'open /var/lib/zookeeper --json',
  },
  exitCodes: '0 done; 1 failed; 2 invalid arguments. With --json, those of "vivarium doctor".',
};
