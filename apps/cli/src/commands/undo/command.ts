import type { Declaration } from '../../flags/command.ts';
import { JSON_FLAG, numberFrom } from '../../flags/flag.ts';
import { TARGET_FLAGS } from '../../flags/target-flags.ts';
import { confirmationFlags, WRITE_FLAGS } from '../../flags/write-flags.ts';

/** The flags that need an ID. */
export const UNDOING_FLAGS = {
  diff: { help: 'show values in the preview, except masked values and known secrets' },
  ...WRITE_FLAGS,
  ...confirmationFlags('undo'),
  'allow-unmask': { help: 'write masked values back to paths that have no mask' },
  reason: { value: 'TEXT', help: 'reason for the audit log (default: that of --unlock)' },
  ticket: { value: 'ID', help: 'ticket for the audit log' },
} as const;

export const FLAGS = {
  limit: { value: 'N', parse: numberFrom(1, 10_000), help: 'number of changes to list (default: 20)' },
  ...UNDOING_FLAGS,
  ...JSON_FLAG,
  ...TARGET_FLAGS,
} as const;

export const UNDO: Declaration = {
  group: 'znodes',
  summary: 'list the changes that can be undone, or undo one',
  usage: ['undo [ID] --connect HOST:PORT,… [options]', 'undo [ID] --url URL --ensemble NAME [options]'],
  description: `Without ID, lists the changes that were made through Vivarium and can be undone, newest first. With ID, shows the
writes that will undo that change, and asks for a znode's name. It leaves znodes that have changed since as they are.

The undo records are on the team server, or in the data directory that the write used.`,
  flags: FLAGS,
  syntax: 'operands',
  interrupted: 'interrupted; nothing was written',
  examples: {
    'List the recent changes': 'undo --url https://zk.example.com --ensemble prod',
    'Preview an undo with its values': 'undo w42 --connect zk1:2181 --diff --dry-run',
    'Undo a change on a locked ensemble': 'undo w42 --ensemble prod --unlock "wrong timeout" --write',
  },
  exitCodes: '0 done; 1 failed, incomplete or not confirmed; 2 invalid arguments.',
};
