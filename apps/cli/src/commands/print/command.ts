import type { Declaration } from '../../flags/command.ts';

export const LOG: Declaration = {
  summary: 'print a transaction log',
  usage: ['log print FILE'],
  description: 'Prints the transactions in a log file, one per line.',
  syntax: 'operands',
};

export const SNAPSHOT: Declaration = {
  summary: 'print a snapshot',
  usage: ['snapshot print FILE'],
  description: 'Prints the znodes and sessions in a snapshot, one per line.',
  syntax: 'operands',
};
