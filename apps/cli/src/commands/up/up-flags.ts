import { ConfigError, KERBEROS_FLAGS, WATCH_FLAGS } from '@vivarium/config';
import { checkChosenSettings } from '@vivarium/host';
import { omitUnset } from '@vivarium/platform';
import type { DashboardOptions } from '@vivarium/server';
import { backupsOf } from '../../flags/backup-flags.ts';
import { CONNECTION_FLAGS, connectionOf } from '../../flags/connection-flags.ts';
import type { FlagValues } from '../../flags/flag.ts';
import { firstGiven } from '../../flags/flag.ts';
import { pageOptionsOf } from '../../flags/page-flags.ts';
import { UsageError } from '../../flags/usage-error.ts';
import { DASHBOARD_FLAGS, type FLAGS } from './command.ts';

type UpValues = FlagValues<typeof FLAGS>;

/** The errors for flags of the embedded ensemble that are combined with existing servers. */
const EMBEDDED_ONLY: Partial<Record<keyof UpValues, string>> = {
  members: '--connect cannot be combined with --members or --observers',
  observers: '--connect cannot be combined with --members or --observers',
  'client-port': '--client-port cannot be combined with --connect, which already specifies the server ports',
  'quorum-port': '--quorum-port cannot be combined with --connect, which does not start any members',
  demo: '--demo cannot be combined with --connect: the demo writes only to its own ensemble',
  'keep-snapshots':
    "--keep-snapshots cannot be combined with --connect: set autopurge in those servers' zoo.cfg",
  json: '--json works only with the embedded ensemble, so it cannot be combined with existing servers',
  set: "--set cannot be combined with --connect: set keys in those servers' zoo.cfg",
};

/** @throws UsageError */
export function upOptionsOf(flags: UpValues): DashboardOptions {
  const page = omitUnset<DashboardOptions>({
    ...pageOptionsOf(flags),
    dataDir: flags.data,
    safeMode: flags['safe-mode'],
    protectedPrefixes: flags.protect?.flat(),
    alertsFile: flags.alerts,
  });
  if (flags.saved) {
    const other = Object.keys(flags).find((name) => !(name in DASHBOARD_FLAGS) && name !== 'no-demo');
    if (other === undefined) return { ...page, isSavedOnly: true };
    throw new UsageError(
      `--saved cannot be combined with --${other}: saved connections use their own settings`,
    );
  }
  const connection = connectionOf(flags);
  const [, misplaced] = Object.entries(EMBEDDED_ONLY).find(([name]) => name in flags) ?? [];
  if (connection !== null && misplaced !== undefined) throw new UsageError(misplaced);
  return { ...page, ...(connection ?? embeddedOf(flags)), ...scheduleOf(flags) };
}

function embeddedOf(flags: UpValues): DashboardOptions {
  const stray = firstGiven(CONNECTION_FLAGS, flags);
  if (stray !== undefined) throw new UsageError(whyNotEmbedded(stray));
  const { demo, members: voters = 3, observers = voters === 1 ? 0 : 1 } = flags;
  if (demo !== undefined && flags['no-demo'])
    throw new UsageError('--demo cannot be combined with --no-demo');
  return omitUnset<DashboardOptions>({
    demo: flags['no-demo'] || (flags.json && demo === undefined) ? null : demo !== 'large' || demo,
    isEmbeddedOnly: flags.json,
    clientPort: flags['client-port'],
    quorumPort: flags['quorum-port'],
    size: (flags.members ?? flags.observers) === undefined ? null : { voters, observers },
    keepSnapshots: flags['keep-snapshots'],
    settings: settingsOf(flags),
  });
}

function whyNotEmbedded(name: string): string {
  if (name === 'name') return '--name requires --connect; the embedded ensemble is always called "local"';
  if (name === 'ensemble') return '--ensemble requires --connect-config';
  if (name === 'kube-context') return '--kube-context requires --kube';
  if (name === 'kerberos' || name in KERBEROS_FLAGS)
    return 'Kerberos requires --connect; the embedded ensemble does not support Kerberos';
  return WATCH_FLAGS.find((flag) => flag.name === name)?.embeddedError ?? `--${name} requires --connect`;
}

function scheduleOf(flags: UpValues): Pick<DashboardOptions, 'backups'> {
  const { 'backup-every': everyMs, 'backup-at': at } = flags;
  if (everyMs !== undefined && at !== undefined)
    throw new UsageError('--backup-every cannot be combined with --backup-at');
  const given = Object.entries(flags).flatMap(([name, value]) =>
    name.startsWith('backup-') ? [[name.slice('backup-'.length), value]] : [],
  );
  return given.length === 0
    ? {}
    : { backups: { ...backupsOf(Object.fromEntries(given), 'backup-'), everyMs, at } };
}

/** Parses the `--set key=value` options into zoo.cfg settings. */
function settingsOf({ set, 'keep-snapshots': retained }: UpValues): Record<string, string> | null {
  if (set === undefined) return null;
  const settings: Record<string, string> = {};
  for (const pair of set) {
    const [, key, value] = /^\s*([^=\s]+)\s*=(.*)$/s.exec(pair) ?? [];
    if (key === undefined || value === undefined)
      throw new UsageError(`--set ${pair}: must be key=value, as in zoo.cfg`);
    if (retained !== undefined && /^(zookeeper\.)?autopurge\./.test(key))
      throw new UsageError(`--set ${key} cannot be combined with --keep-snapshots`);
    settings[key] = value.trim();
  }
  try {
    checkChosenSettings(settings);
  } catch (error) {
    if (error instanceof ConfigError) throw new UsageError(error.message);
    throw error;
  }
  return settings;
}
