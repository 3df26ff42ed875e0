import type { Declaration } from '../../flags/command.ts';
import { JSON_FLAG } from '../../flags/flag.ts';
import { TARGET_FLAGS } from '../../flags/target-flags.ts';

export const FLAGS = {
  recursive: { help: 'also watch all znodes below PATH (ZooKeeper 3.6 or later)' },
  reveal: { help: 'show masked values and known secrets; on a team server, this is restricted and audited' },
  ...JSON_FLAG,
  ...TARGET_FLAGS,
} as const;

export const WATCH: Declaration = {
  group: 'znodes',
  summary: 'print the changes of a znode or subtree as they happen',
  usage: ['watch PATH --connect HOST:PORT,… [options]', 'watch PATH --url URL --ensemble NAME [options]'],
  description: `Prints the present value of PATH, which need not exist, and then one line for each change until you press Ctrl+C.
A line has the time at which Vivarium saw the change, and the version and value that it then read.

ZooKeeper's events contain no values, so a version that was replaced before it could be read is reported as skipped.
A period in which changes may have been missed, such as after a lost connection, is reported as a gap.
--recursive does not report znodes whose ACL denies reading, because ZooKeeper sends no events for them.`,
  flags: FLAGS,
  syntax: 'operands',
  examples: {
    'Follow a value': 'watch /app/config --connect zk1:2181',
    'Follow a subtree, with one JSON object per line':
      'watch /app --recursive --json --url https://zk.example.com --ensemble prod',
  },
  exitCodes: '0 ended by Ctrl+C or a closed pipe; 1 failed; 2 invalid arguments.',
};
