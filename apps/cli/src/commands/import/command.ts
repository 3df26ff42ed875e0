import { CHOSEN_FORMATS } from '@vivarium/contract';
import type { Declaration } from '../../flags/command.ts';
import { JSON_FLAG } from '../../flags/flag.ts';
import { TARGET_FLAGS } from '../../flags/target-flags.ts';
import { confirmationFlags, WRITE_FLAGS } from '../../flags/write-flags.ts';

export const FLAGS = {
  target: { value: 'PATH', help: "znode whose children are the directory's contents" },
  prune: { help: 'also delete znodes that no SOURCE has' },
  diff: { help: 'show values in the plan, except masked values and known secrets' },
  check: {
    help: 'show only the plan, and exit with 4 if anything would change, or else with 3 if a value could not be compared',
  },
  ...WRITE_FLAGS,
  ...confirmationFlags('import'),
  reason: { value: 'TEXT', help: 'reason for the audit log (default: that of --unlock)' },
  ticket: { value: 'ID', help: 'ticket for the audit log' },
  'keep-line-breaks': {
    help: 'store the final line break of a one-line file even if the value that it replaces has none',
  },
  format: { value: 'NAME', choices: CHOSEN_FORMATS, help: `format of a file: ${CHOSEN_FORMATS.join(', ')}` },
  profile: { value: 'NAME', help: 'Spring profile to import' },
  encoding: { choices: ['gbk', 'latin1'], help: 'encoding of a file that is not Unicode' },
  header: { help: 'skip the first row of a table' },
  ...JSON_FLAG,
  ...TARGET_FLAGS,
} as const;

export const IMPORT: Declaration = {
  group: 'znodes',
  summary: 'create, update and optionally delete znodes to match a directory or file',
  usage: [
    'import SOURCE… --target PATH --connect HOST:PORT,… [options]',
    'import SOURCE… --target PATH --url URL --ensemble NAME [options]',
  ],
  description: `Creates and updates znodes from a directory or file, after showing the plan and asking for the target's name.
With several sources, later ones override earlier ones by path.`,
  flags: FLAGS,
  syntax: 'operands',
  interrupted: 'interrupted; nothing was written',
  examples: {
    'Preview a deployment': 'import config/ --target /app --connect zk1:2181 --prune --diff --dry-run',
    'Deploy through a team server':
      'import config/ --target /app --url https://zk.example.com --ensemble prod --write',
  },
  exitCodes:
    '0 done; 1 failed, incomplete or not confirmed; 2 invalid arguments; 3 and 4 as described for --check.',
};
