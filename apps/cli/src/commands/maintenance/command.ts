import { parseDuration } from '@vivarium/config';
import { DAY_MS, MINUTE_MS } from '@vivarium/timeline';
import type { Declaration } from '../../flags/command.ts';
import { JSON_FLAG, wrong } from '../../flags/flag.ts';
import { TARGET_FLAGS } from '../../flags/target-flags.ts';

function durationOf(text: string): number {
  const ms = parseDuration(text) ?? 0;
  return ms >= MINUTE_MS && ms <= 7 * DAY_MS
    ? ms
    : wrong('must be a duration from 1m to 7d, such as 30m or 2h');
}

const reasonOf = (text: string): string =>
  text.trim() !== '' && text.length <= 500 ? text : wrong('must have from 1 to 500 characters');

export const FLAGS = {
  reason: { value: 'TEXT', parse: reasonOf, help: 'reason for the window, which start requires' },
  for: { value: '1h', parse: durationOf, help: 'duration of the window, from 1m to 7d (default: 1h)' },
  ...JSON_FLAG,
  ...TARGET_FLAGS,
} as const;

export const MAINTENANCE: Declaration = {
  group: 'operate',
  summary: 'mute the alerts that planned work on members would send',
  usage: [
    'maintenance --url URL --ensemble NAME [options]',
    'maintenance start [MEMBER] --reason TEXT --url URL --ensemble NAME [options]',
    'maintenance end [MEMBER|ID] --url URL --ensemble NAME [options]',
  ],
  description: `Lists the active maintenance windows, starts one, or ends one early. MEMBER is a name, address, host or server ID.
Without it, the window is for all members. Starting a second window for a member replaces its first.

In a window, a member that is stopped, restarting or catching up sends no alert. Loss of quorum still does.
It needs the process that sends the alerts: a team server, or "vivarium up" on the data directory.`,
  flags: FLAGS,
  syntax: 'operands',
  examples: {
    'Mute a member before you restart it':
      'maintenance start zk2 --for 30m --reason "kernel update" --url https://zk.example.com --ensemble prod',
    'List the windows of a running "vivarium up"': 'maintenance --ensemble prod',
  },
};
