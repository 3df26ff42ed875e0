import type { Declaration } from '../../flags/command.ts';
import { JSON_FLAG } from '../../flags/flag.ts';
import { TARGET_FLAGS } from '../../flags/target-flags.ts';

export const FLAGS = {
  sort: {
    choices: ['age', 'load'],
    help: 'age (default) lists the oldest connection first; load measures requests per second for about 10 s, and lists the busiest first',
  },
  ...JSON_FLAG,
  ...TARGET_FLAGS,
} as const;

export const CLIENTS: Declaration = {
  group: 'operate',
  summary: 'list the sessions, or find the busiest client',
  usage: [
    'clients [FILTER] --connect HOST:PORT,… [options]',
    'clients [FILTER] --url URL --ensemble NAME [options]',
  ],
  description: `Lists the sessions of an ensemble, except those of this command or the dashboard that it uses. FILTER is part of an
address, a session ID, or a path at or below which the session owns an ephemeral znode.
A token without permission to close sessions gets aliases for the IDs.

It needs the four-letter commands cons and dump, or the AdminServer, and names those that a member does not allow.`,
  flags: FLAGS,
  syntax: 'operands',
  examples: {
    'Find the busiest client': 'clients --sort load --connect zk1:2181,zk2:2181,zk3:2181',
    'List the sessions of one host': 'clients 10.0.3.17 --url https://zk.example.com --ensemble prod',
    'Find the owner of an ephemeral znode': 'clients /brokers/ids/1 --ensemble prod',
  },
  exitCodes: '0 listed, even if nothing matches; 1 failed; 2 invalid arguments; 3 the list is incomplete.',
};
