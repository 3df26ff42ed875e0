import type { Declaration } from '../../flags/command.ts';
import { numberFrom } from '../../flags/flag.ts';
import { STORE_FLAGS } from '../../flags/store-flags.ts';

export const FLAGS = {
  days: { value: 'N', parse: numberFrom(1, 3_650), help: 'lifetime, from 1 to 3650 (default: 90)' },
  ...STORE_FLAGS,
} as const;

export const TOKEN: Declaration = {
  group: 'team',
  summary: "manage a team server's API tokens",
  usage: [
    'token add NAME [--days N]  create a token, named token:NAME in "access:"',
    'token list',
    'token remove NAME          revoke a token within a second',
  ],
  description: `Scripts use tokens to call a team server's API:

  curl -H "Authorization: Bearer $TOKEN" https://zk.example.com/api/server/me

The server stores only a hash, so each token is shown only once.`,
  flags: FLAGS,
  syntax: 'operands',
  examples: {
    'Create a token for CI': 'token add ci --days 30',
  },
};
