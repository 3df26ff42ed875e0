import { parseDuration } from '@vivarium/config';
import { DAY_MS } from '@vivarium/timeline';
import type { Declaration } from '../../flags/command.ts';
import { wrong } from '../../flags/flag.ts';
import { DIRECT_FLAGS } from '../../flags/target-flags.ts';

function durationOf(text: string): number {
  // A bare number means seconds.
  const ms = parseDuration(text) ?? parseDuration(`${text}s`) ?? 0;
  return ms >= 1_000 && ms <= DAY_MS ? ms : wrong('must be a duration from 1s to 24h, such as 60s or 5m');
}

export const FLAGS = {
  for: {
    value: '15s',
    parse: durationOf,
    help: 'duration, from 1s to 24h; most problems are reported after half that time (default: 15s, extended to at most 10m while reads or checks are pending)',
  },
  verbose: { help: 'also print all checks, coverage and advice details' },
  json: { help: 'print JSON instead of text; progress always goes to standard error' },
  alerts: {
    value: 'FILE',
    help: 'use the thresholds in a YAML file\'s "alerts:" section, without sending alerts',
  },
  ...DIRECT_FLAGS,
} as const;

export const DOCTOR: Declaration = {
  group: 'operate',
  summary: 'check a running ensemble for problems and suggest fixes',
  usage: ['doctor --connect HOST:PORT,… [options]'],
  description: `Monitors an ensemble briefly, then prints each problem, its cause and how to fix it.
It does not write to the ensemble or leave a data directory.
It needs a direct connection, so it cannot use a team server.`,
  flags: FLAGS,
  exitCodes: `0 no action needed; 1 Warning; 2 Critical; 3 could not check, or inconclusive.
A problem that ended during the run counts only if it kept recurring.`,
  isCheck: () => true,
  examples: {
    'Check an ensemble': 'doctor --connect zk1:2181',
    'Watch a saved connection for five minutes': 'doctor --ensemble prod --for 5m --verbose',
  },
};
