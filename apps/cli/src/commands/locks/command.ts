import type { Declaration } from '../../flags/command.ts';
import { JSON_FLAG } from '../../flags/flag.ts';
import { TARGET_FLAGS } from '../../flags/target-flags.ts';

export const FLAGS = {
  all: { help: 'search every znode below PATH and list every waiter, however many there are' },
  ...JSON_FLAG,
  ...TARGET_FLAGS,
} as const;

export const LOCKS: Declaration = {
  group: 'operate',
  summary: 'list locks and elections with their holders and waiters',
  usage: ['locks [PATH] --connect HOST:PORT,… [options]', 'locks [PATH] --url URL --ensemble NAME [options]'],
  description: `Lists the locks and leader elections at and below PATH (default: /), which it recognizes by the layout of their znodes.
The search of a large tree is partial, and then says so. Addresses need the four-letter command cons, or the AdminServer.`,
  flags: FLAGS,
  syntax: 'operands',
  examples: {
    'List all locks and elections': 'locks --connect zk1:2181,zk2:2181,zk3:2181',
    'Find the holder of one lock': 'locks /locks/billing --url https://zk.example.com --ensemble prod',
  },
  exitCodes:
    '0 listed, even if there are none; 1 failed; 2 invalid arguments; 3 the search or the list was partial.',
};
