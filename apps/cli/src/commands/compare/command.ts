import type { Declaration } from '../../flags/command.ts';
import { DIRECT_FLAGS } from '../../flags/target-flags.ts';

export const FLAGS = {
  exact: { help: 'assume no later client writes, so every difference is a missing write' },
  with: {
    value: 'DIR',
    help: 'compare with a directory from "vivarium restore --to" instead of an ensemble',
  },
  ...DIRECT_FLAGS,
} as const;

export const COMPARE: Declaration = {
  group: 'recover',
  summary: 'list znodes in a backup or data directory that a running ensemble is missing',
  usage: ['compare SOURCE… --connect HOST:PORT,…'],
  description: `Lists writes that are in SOURCE but missing from a running ensemble. This command is read-only.
SOURCE is a backup, a backup directory, or a member's data directory (DATA or DATA,LOGS), even a corrupt one.
It compares values, ACLs and sequence counters, and ignores ephemeral znodes. Znodes that clients may have written
or deleted since then are listed as changed.
It needs a direct connection, so it cannot use a team server.`,
  flags: FLAGS,
  exitCodes: `0 nothing is missing; 1 something is missing or could not be compared; 2 invalid arguments;
3 inconclusive because znodes have changed, or an ACL or a sequence counter is hidden.`,
  syntax: 'operands',
  examples: {
    'List the writes of a backup that an ensemble lacks': 'compare /backups --connect zk1:2181',
  },
};
