import type { Declaration } from '../../flags/command.ts';
import { STORE_FLAGS } from '../../flags/store-flags.ts';

export const FLAGS = {
  link: { help: 'print the link without prompting' },
  ...STORE_FLAGS,
} as const;

export const ACCOUNT: Declaration = {
  group: 'team',
  summary: "manage a team server's local accounts",
  usage: [
    'account add NAME       add an account, named local:NAME in "access:"',
    'account password NAME  set a new password',
    'account list',
    'account remove NAME    remove and sign out the user',
  ],
  description: `Manages team server accounts ("vivarium serve" with "login: { local: true }"). A running server picks up changes
within a second. "add" and "password" prompt for the password or read it from standard input. If it is empty, they
print a single-use link, valid for 3 days, where the user can set one.`,
  flags: FLAGS,
  syntax: 'operands',
  examples: {
    'Invite a user': 'account add ada --link',
  },
};
