import type { Target } from '../client/command-api.ts';
import { CONNECTION_FLAGS, optionalConnection } from './connection-flags.ts';
import { type FlagValues, under } from './flag.ts';
import { UsageError } from './usage-error.ts';

/** The flags of a command that calls the API, either of a team server or in its own process. */
export const TARGET_FLAGS = {
  ...under('Connection options', {
    url: { value: 'URL', help: 'use a team server, with --ensemble and the token in VIVARIUM_TOKEN' },
    data: { value: 'DIR', help: 'directory for the audit log and undo record (default: .vivarium)' },
  }),
  ...CONNECTION_FLAGS,
};

/** @throws UsageError */
export function targetOf(flags: FlagValues<typeof TARGET_FLAGS>): Target {
  const { url, data, ensemble, ...direct } = flags;
  const connection = optionalConnection(url === undefined ? flags : direct);
  if (url !== undefined && (connection !== null || data !== undefined))
    throw new UsageError('--url cannot be combined with --data or a direct connection');
  if (url !== undefined) return teamAddress(url, ensemble);
  if (connection === null)
    throw new UsageError(
      'specify the ensemble with --connect HOST:PORT,…, or with --url URL and --ensemble NAME',
    );
  return { connection: data === undefined ? connection : { ...connection, dataDir: data } };
}

function teamAddress(typed: string, ensemble: string | undefined): Target {
  const url = URL.parse(typed);
  if (url === null || !/^https?:$/.test(url.protocol) || url.username + url.password + url.search !== '')
    throw new UsageError(
      "--url: must be the server's address without credentials, such as https://zk.example.com",
    );
  if (!ensemble) throw new UsageError('--url requires --ensemble NAME');
  const token = process.env.VIVARIUM_TOKEN?.trim() ?? '';
  if (!/^[!-~]+$/.test(token))
    throw new UsageError('--url requires a token in VIVARIUM_TOKEN. Create one with "vivarium token add"');
  return { url, ensemble, token };
}
