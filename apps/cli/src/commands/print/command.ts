import type { Declaration } from '../../flags/command.ts';

export const LOG: Declaration = {
  summary: 'print a transaction log',
  group: 'recover',
  usage: ['log print FILE'],
  examples: {
    'Search it for a path': 'log print version-2/log.100000001 | grep /app',
  },
  description: 'Prints the transactions in a log file, one per line.',
  syntax: 'operands',
};

export const SNAPSHOT: Declaration = {
  summary: 'print a snapshot',
  group: 'recover',
  usage: ['snapshot print FILE'],
  examples: {
    'Search it for a path': 'snapshot print version-2/snapshot.100000000 | grep /app',
  },
  description: 'Prints the znodes and sessions in a snapshot, one per line.',
  syntax: 'operands',
};
