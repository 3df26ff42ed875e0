import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { withoutPasswords } from '@vivarium/config';
import type { PlainConnection } from '@vivarium/contract';
import { DEFAULT_DATA_DIR } from '@vivarium/platform';
import type { CommandConnection } from '@vivarium/server';
import type { Target, TeamAddress } from '../client/command-api.ts';
import type { SavedConnections } from '../client/saved-connection.ts';
import type { Terminal } from '../terminal/terminal.ts';
import { CONNECTION_FLAGS, connectionOf, SERVER_FLAGS, watchOf } from './connection-flags.ts';
import { type Flags, type FlagValues, firstGiven, under } from './flag.ts';
import { UsageError } from './usage-error.ts';

const NAMING_FLAGS = under('Connection options', {
  url: { value: 'URL', help: 'use a team server, with --ensemble and the token in VIVARIUM_TOKEN' },
  ensemble: {
    value: 'NAME',
    help: 'the ensemble on that server, or in the file of --connect-config; alone, a connection that is saved in the dashboard',
  },
  data: {
    value: 'DIR',
    help: 'data directory with the saved connections, the audit log and the undo records (default: .vivarium)',
  },
});

/** The flags with which every command names an ensemble. */
export const TARGET_FLAGS = { ...NAMING_FLAGS, ...CONNECTION_FLAGS, ensemble: NAMING_FLAGS.ensemble };

/** The same, for a command that cannot use a team server. */
export const DIRECT_FLAGS = {
  ...TARGET_FLAGS,
  url: { ...NAMING_FLAGS.url, help: 'not supported, because this command needs a direct connection' },
  ensemble: {
    ...NAMING_FLAGS.ensemble,
    help: 'the ensemble in the file of --connect-config; alone, a connection that is saved in the dashboard',
  },
};

export type TargetValues = FlagValues<typeof TARGET_FLAGS>;

/** The variables that stand in for the flags. */
const VARIABLES = {
  connect: 'VIVARIUM_CONNECT',
  'connect-config': 'VIVARIUM_CONNECT_CONFIG',
  url: 'VIVARIUM_URL',
  ensemble: 'VIVARIUM_ENSEMBLE',
} as const;

const DIRECT_WAYS = '--connect HOST:PORT,…, --connect-config FILE or --kube NAMESPACE/NAME';

export const namesEnsemble = (flags: TargetValues): boolean =>
  (firstGiven(VARIABLES, flags) ?? flags.kube) !== undefined;

/** Adds the environment's variables if no flag names an ensemble, and says so on standard error. */
export function withEnvironment<Values extends TargetValues>(
  flags: Values,
  { streams, notify }: Pick<Terminal, 'streams' | 'notify'>,
): Values {
  if (namesEnsemble(flags)) return flags;
  const set = Object.entries(VARIABLES).flatMap(([flag, variable]) => {
    const value = streams.env[variable]?.trim();
    return value ? [{ flag, variable, value }] : [];
  });
  if (set.length === 0) return flags;
  const shown = set.map(
    ({ flag, value }) =>
      `--${flag} ${withoutPasswords(value).replace(/\/\/.*@|\?.*/, (part) => (part.startsWith('?') ? '' : '//'))}`,
  );
  notify(`Using ${shown.join(' ')} from ${set.map(({ variable }) => variable).join(' and ')}`);
  return { ...flags, ...Object.fromEntries(set.map(({ flag, value }) => [flag, value])) };
}

/** Returns the ensemble that the flags name, or else the environment. @throws UsageError, ConfigError, StartError */
export async function targetOf(given: TargetValues, terminal: Terminal): Promise<Target> {
  const flags = withEnvironment(given, terminal);
  const naming = namingOf(flags);
  if (flags.url !== undefined) return { ...teamAddress(flags.url, flags, terminal), naming };
  const otherWays = ', with --url URL and --ensemble NAME';
  const name = savedNameOf(flags);
  if (name === null) return { connection: await directOf(flags, terminal, otherWays), naming };
  const dataDir = dataDirOf(flags);
  const up = await (await import('../client/running-up.ts')).findInUp(dataDir, { name });
  const saved = await readSaved(dataDir);
  if (up?.address) {
    const { address, plain } = up;
    saved.checkUnambiguous(address.ensemble, true);
    // The name of a connection that is not saved ends with the dashboard.
    const lasting = plain && !saved.hasName(address.ensemble) ? plainNamingOf(plain, dataDir) : naming;
    return { ...address, naming: lasting };
  }
  if (up !== null && saved.find(name) === undefined)
    throw new UsageError(
      `--ensemble ${name}: the dashboard at ${up.url} has no such ensemble. Use one of ${(await up.names()).join(', ')}`,
    );
  return { connection: await directOf(flags, terminal, otherWays, saved), naming };
}

async function readSaved(dataDir: string): Promise<SavedConnections> {
  return new (await import('../client/saved-connection.ts')).SavedConnections(dataDir);
}

/** Returns the arguments that name the same ensemble and data directory from any working directory, without secrets. */
export function namingOf(flags: TargetValues): string[] {
  const given: Readonly<Record<string, unknown>> =
    flags.url === undefined ? { ...flags, data: dataDirOf(flags) } : flags;
  const declared: Flags = TARGET_FLAGS;
  const names = new Set(['url', ...Object.keys(SERVER_FLAGS), 'name', 'admin-port', 'data']);
  return [...names].flatMap((name) =>
    [given[name] ?? []].flat().flatMap((value) => {
      if (value === true) return `--${name}`;
      const text = String(value);
      const isFile = declared[name]?.value === 'FILE' && existsSync(text);
      return [`--${name}`, isFile ? resolve(text) : withoutPasswords(text)];
    }),
  );
}

function plainNamingOf({ connect, name, adminPort }: PlainConnection, data: string): string[] {
  const flags = { connect, name: name ?? undefined, 'admin-port': adminPort ?? undefined, data };
  return namingOf(flags as TargetValues);
}

/** Like `targetOf`, for a command that needs a direct connection. */
export function directTargetOf(given: TargetValues, terminal: Terminal): Promise<CommandConnection> {
  return directOf(withEnvironment(given, terminal), terminal, '');
}

async function directOf(
  flags: TargetValues,
  terminal: Terminal,
  otherWays: string,
  saved?: SavedConnections,
): Promise<CommandConnection> {
  if (flags.url !== undefined)
    throw new UsageError(
      `this command needs a direct connection, so it cannot use --url. Specify the servers with ${DIRECT_WAYS}`,
    );
  const name = savedNameOf(flags);
  const dataDir = dataDirOf(flags);
  const connection =
    name === null
      ? connectionOf(flags)
      : {
          ...watchOf(flags),
          saved: await (saved ?? (await readSaved(dataDir))).describe(
            name,
            terminal,
            flags.data !== undefined,
          ),
        };
  if (connection === null)
    throw new UsageError(
      `specify the ensemble with ${DIRECT_WAYS}${otherWays}, or name a saved connection with --ensemble NAME`,
    );
  return flags.data === undefined ? connection : { ...connection, dataDir };
}

const dataDirOf = ({ data = DEFAULT_DATA_DIR }: TargetValues): string => resolve(data);

/** Returns the name of a saved connection, which is what `--ensemble` means if nothing else names servers. */
function savedNameOf({ ensemble, ...others }: TargetValues): string | null {
  if (ensemble === undefined || namesEnsemble(others)) return null;
  const stray = firstGiven({ ...SERVER_FLAGS, name: CONNECTION_FLAGS.name }, others);
  if (stray !== undefined)
    throw new UsageError(`--${stray} cannot be combined with a saved connection, which has its own settings`);
  return ensemble;
}

function teamAddress(
  typed: string,
  { ensemble, data, ...others }: TargetValues,
  { streams }: Terminal,
): TeamAddress {
  if ((data ?? firstGiven(CONNECTION_FLAGS, others)) !== undefined)
    throw new UsageError('--url cannot be combined with --data or a direct connection');
  const url = URL.parse(typed);
  if (url === null || !/^https?:$/.test(url.protocol) || url.username + url.password + url.search !== '')
    throw new UsageError(
      "--url: must be the server's address without credentials, such as https://zk.example.com",
    );
  if (!ensemble) throw new UsageError('--url requires --ensemble NAME');
  const token = streams.env.VIVARIUM_TOKEN?.trim() ?? '';
  if (!/^[!-~]+$/.test(token))
    throw new UsageError('--url requires a token in VIVARIUM_TOKEN. Create one with "vivarium token add"');
  return { url, ensemble, token };
}
