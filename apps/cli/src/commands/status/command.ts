import type { Declaration } from '../../flags/command.ts';
import { JSON_FLAG } from '../../flags/flag.ts';
import { TARGET_FLAGS } from '../../flags/target-flags.ts';

export const FLAGS = {
  ...JSON_FLAG,
  ...TARGET_FLAGS,
} as const;

export const STATUS: Declaration = {
  group: 'operate',
  summary: 'print the mode, zxid and client count of each member',
  usage: ['status --connect HOST:PORT,… [--json]'],
  description: `Prints each member's mode, zxid and client count. One address is enough if the other members are reachable
from this machine. Client counts include this command's own connections.`,
  flags: FLAGS,
  exitCodes: `0 all members are serving; 1 the ensemble is serving, but a member is not, has unknown status, or may be
undiscovered; 2 no leader, or not a single ensemble; 3 could not check.
To check a local server from its zoo.cfg, use "vivarium server status".`,
  isCheck: () => true,
  examples: {
    'Find the leader': 'status --connect zk1:2181',
    'Ask a team server, in JSON': 'status --url https://zk.example.com --ensemble prod --json',
  },
};
