import { parseDuration } from '@vivarium/config';
import type { Declaration } from '../../flags/command.ts';
import { JSON_FLAG, wrong } from '../../flags/flag.ts';
import { TARGET_FLAGS } from '../../flags/target-flags.ts';

export const FLAGS = {
  watch: { help: 'print each change of mode, each election and each write downtime, until Ctrl+C' },
  'safe-to-stop': {
    value: 'MEMBER',
    // Otherwise the last one would win, and a script would take its answer for that of all members.
    multiple: true,
    parse: (text: string) => (/^.{1,300}$/.test(text) ? text : wrong('must name a member')),
    help: 'check whether stopping this member keeps the quorum; MEMBER is a name, address, host, pod or server ID',
  },
  wait: {
    value: '5m',
    parse: (text: string) => parseDuration(text) ?? wrong('must be a duration, such as 30s or 5m'),
    help: 'repeat the check of --safe-to-stop for this long, until the member is safe to stop',
  },
  ...JSON_FLAG,
  ...TARGET_FLAGS,
} as const;

export const STATUS: Declaration = {
  group: 'operate',
  summary: 'print or watch the mode of each member, or check whether one is safe to stop',
  usage: [
    'status --connect HOST:PORT,… [--json]',
    'status --watch --connect HOST:PORT,… [--json]',
    'status --safe-to-stop MEMBER [--wait 5m] --connect HOST:PORT,… [--json]',
  ],
  description: `Prints each member's mode, zxid and client count. One address is enough if the other members are reachable
from this machine. Client counts include this command's own connections.

--safe-to-stop gives the Ensemble page's answer after polling the members for at least 3 s. On an idle ensemble,
a follower that is cut off from its leader counts as in sync until it notices that, after syncLimit ticks.`,
  flags: FLAGS,
  exitCodes: `0 all members are serving; 1 the ensemble is serving, but a member is not, has unknown status, or may be
undiscovered; 2 no leader, or not a single ensemble; 3 could not check.
With --safe-to-stop: 0 safe; 1 the member is already down; 2 do not stop; 3 unknown, interrupted, or could not check.
With --watch: 0 ended by Ctrl+C or a closed pipe; 3 could not watch.
To check a local server from its zoo.cfg, use "vivarium server status".`,
  isCheck: () => true,
  examples: {
    'Find the leader': 'status --connect zk1:2181',
    'Watch a failover': 'status --watch --connect zk1:2181,zk2:2181,zk3:2181',
    'Wait until zk2 is safe to stop':
      'status --safe-to-stop zk2 --wait 5m --connect zk1:2181,zk2:2181,zk3:2181',
    'Ask a team server, in JSON': 'status --url https://zk.example.com --ensemble prod --json',
  },
};
