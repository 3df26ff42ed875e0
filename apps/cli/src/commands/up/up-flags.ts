import { parseArgs } from 'node:util';
import { parseConnectString } from '@vivarium/client';
import { ConfigError, type RouteOptions } from '@vivarium/config';
import { checkChosenSettings } from '@vivarium/host';
import { omitUnset } from '@vivarium/platform';
import type { DashboardOptions } from '@vivarium/server';
import { BACKUP_OPTIONS, backupsOf } from '../../flags/backup-flags.ts';
import { KERBEROS_OPTIONS, kerberosOf } from '../../flags/kerberos-flags.ts';
import { ROUTE_OPTIONS, routeFlagsOf } from '../../flags/route-flags.ts';
import { UsageError } from '../../flags/usage-error.ts';
import { parseWatchFlags, WATCH_OPTIONS } from '../../flags/watch-flags.ts';
import { checkPort, PAGE_OPTIONS, pageOptionsOf } from '../../terminal/serve-page.ts';

const MEMBERS_MAX = 9;

/** @throws UsageError */
export function parseUpArguments(args: readonly string[]): DashboardOptions {
  const options = upFlagValues(args);
  const { data, connect, members, observers } = options;
  const page = omitUnset<DashboardOptions>({
    ...pageOptionsOf(options),
    dataDir: data,
    ...guardOf(options),
    alertsFile: options.alerts,
  });
  if (options.saved === true) {
    checkSaved(options);
    return { ...page, isSavedOnly: true };
  }
  const connectConfig = options['connect-config'];
  checkConnect(connect, connectConfig, options.ensemble);
  const isElsewhere = (connect ?? connectConfig ?? options.kube) !== undefined;
  if (isElsewhere && (members !== undefined || observers !== undefined))
    throw new UsageError('--connect cannot be combined with --members or --observers');
  const watch = parseWatchFlags(options, isElsewhere);
  const clientPort = options['client-port'];
  if (clientPort !== undefined) checkPort('--client-port', clientPort, 1);
  if (isElsewhere && clientPort !== undefined)
    throw new UsageError(
      '--client-port cannot be combined with --connect, which already specifies the server ports',
    );
  const quorumPort = options['quorum-port'];
  if (quorumPort !== undefined) checkPort('--quorum-port', quorumPort, 1);
  if (isElsewhere && quorumPort !== undefined)
    throw new UsageError('--quorum-port cannot be combined with --connect, which does not start any members');
  if (!isElsewhere && options.name !== undefined)
    throw new UsageError('--name requires --connect; the embedded ensemble is always called "local"');
  return omitUnset<DashboardOptions>({
    ...page,
    connect,
    connectConfig:
      connectConfig === undefined ? null : { file: connectConfig, ensemble: options.ensemble ?? null },
    ...loginOf(options, isElsewhere),
    ...demoOf(options, isElsewhere),
    name: options.name,
    ...routeOf(options, isElsewhere),
    ...watch,
    clientPort: clientPort === undefined ? null : Number(clientPort),
    quorumPort: quorumPort === undefined ? null : Number(quorumPort),
    ...backupsOf(options, 'backup-'),
    ...sizeOf(members, observers),
    ...snapshotsOf(options, isElsewhere),
    ...settingsOf(options, isElsewhere),
  });
}

/** @throws UsageError for a flag that describes one ensemble */
function checkSaved(options: FlagValues): void {
  const allowed = [
    ...Object.keys(PAGE_OPTIONS),
    'saved',
    'data',
    'safe-mode',
    'protect',
    'alerts',
    'no-demo',
  ];
  const other = Object.keys(options).find((flag) => !allowed.includes(flag));
  if (other !== undefined)
    throw new UsageError(
      `--saved cannot be combined with --${other}: saved connections use their own settings`,
    );
}

/** @throws UsageError, or ConfigError if the keytab cannot be read */
function loginOf(options: FlagValues, isElsewhere: boolean): Pick<DashboardOptions, 'kerberos'> {
  const kerberos = kerberosOf(options);
  if (kerberos === null) return {};
  if (!isElsewhere)
    throw new UsageError('Kerberos requires --connect; the embedded ensemble does not support Kerberos');
  return { kerberos };
}

/** @throws UsageError */
function routeOf(
  options: FlagValues,
  isElsewhere: boolean,
): RouteOptions & Pick<DashboardOptions, 'clientFiles'> {
  const stray = ['proxy', 'ssh', 'client-config'].find((flag) => flag in options);
  if (!isElsewhere && stray !== undefined) throw new UsageError(`--${stray} requires --connect`);
  const { connect, 'connect-config': file, 'client-config': clientFiles } = options;
  return omitUnset<DashboardOptions>({
    ...routeFlagsOf(options, (connect ?? file) !== undefined),
    clientFiles,
  });
}

/** @throws UsageError */
function checkConnect(
  connect: string | undefined,
  connectConfig: string | undefined,
  ensemble: string | undefined,
): void {
  if (connect !== undefined && connectConfig !== undefined)
    throw new UsageError('--connect cannot be combined with --connect-config');
  if (connectConfig === undefined && ensemble !== undefined)
    throw new UsageError('--ensemble requires --connect-config');
  if (connect === undefined) return;
  try {
    parseConnectString(connect);
  } catch (error) {
    throw new UsageError(`--connect: ${(error as Error).message}`);
  }
}

/**
 * Returns the ensemble size from `--members` and `--observers`. If one of them is missing, `--members` defaults to 3,
 * and `--observers` to 1 (or to 0 with `--members 1`).
 */
function sizeOf(members: string | undefined, observers: string | undefined): Pick<DashboardOptions, 'size'> {
  if (members === undefined && observers === undefined) return {};
  const voters = count('--members', members ?? '3', 1);
  return { size: { voters, observers: count('--observers', observers ?? (voters === 1 ? '0' : '1'), 0) } };
}

const SNAPSHOTS_MIN = 3;

/** @throws UsageError */
function snapshotsOf(
  { 'keep-snapshots': retained }: FlagValues,
  isElsewhere: boolean,
): Pick<DashboardOptions, 'keepSnapshots'> {
  if (retained === undefined) return {};
  if (isElsewhere)
    throw new UsageError(
      "--keep-snapshots cannot be combined with --connect: set autopurge in those servers' zoo.cfg",
    );
  if (retained === 'all') return { keepSnapshots: retained };
  if (!/^[0-9]{1,6}$/.test(retained) || Number(retained) < SNAPSHOTS_MIN)
    throw new UsageError(`--keep-snapshots ${retained}: must be "all" or at least ${SNAPSHOTS_MIN}`);
  return { keepSnapshots: Number(retained) };
}

/**
 * Parses the `--set key=value` options into zoo.cfg settings.
 *
 * @throws UsageError
 */
function settingsOf(
  { set, 'keep-snapshots': retained }: FlagValues,
  isElsewhere: boolean,
): Pick<DashboardOptions, 'settings'> {
  if (set === undefined) return {};
  if (isElsewhere)
    throw new UsageError("--set cannot be combined with --connect: set keys in those servers' zoo.cfg");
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
  return { settings };
}

/** @throws UsageError */
function demoOf(options: FlagValues, isElsewhere: boolean): Pick<DashboardOptions, 'demo'> {
  const { demo, 'no-demo': isBare } = options;
  if (demo !== undefined && demo !== 'small' && demo !== 'large')
    throw new UsageError(`--demo ${demo}: must be small or large`);
  if (demo !== undefined && isBare === true) throw new UsageError('--demo cannot be combined with --no-demo');
  if (demo !== undefined && isElsewhere)
    throw new UsageError(
      '--demo cannot be combined with --connect: the demo writes only to its own ensemble',
    );
  if (isElsewhere || isBare === true) return {};
  return { demo: demo === 'large' ? demo : true };
}

const SAFE_MODES = ['open', 'review', 'locked'] as const;

function guardOf(options: FlagValues): Pick<DashboardOptions, 'safeMode' | 'protectedPrefixes'> {
  const { 'safe-mode': chosen, protect } = options;
  const safeMode = SAFE_MODES.find((mode) => mode === chosen);
  if (chosen !== undefined && safeMode === undefined)
    throw new UsageError(`--safe-mode ${chosen}: must be open, review or locked`);
  const prefixes = protect?.flatMap((each) => each.split(',')) ?? [];
  if (prefixes.some((prefix) => !/^\/(?:.*[^/])?$/s.test(prefix)))
    throw new UsageError(
      `--protect ${protect}: must be comma-separated paths that start with / and have no trailing slash`,
    );
  return omitUnset<DashboardOptions>({
    safeMode,
    protectedPrefixes: protect === undefined ? null : prefixes,
  });
}

function count(name: string, text: string, least: number): number {
  const number = Number(text);
  if (!/^[0-9]+$/.test(text) || number < least || number > MEMBERS_MAX)
    throw new UsageError(`${name} ${text}: must be a number from ${least} to ${MEMBERS_MAX}`);
  return number;
}

export const OPTIONS = {
  ...PAGE_OPTIONS,
  'client-port': { type: 'string' },
  'quorum-port': { type: 'string' },
  set: { type: 'string', multiple: true },
  demo: { type: 'string' },
  'no-demo': { type: 'boolean' },
  data: { type: 'string' },
  saved: { type: 'boolean' },
  connect: { type: 'string' },
  'connect-config': { type: 'string' },
  'client-config': { type: 'string', multiple: true },
  ...ROUTE_OPTIONS,
  ensemble: { type: 'string' },
  ...KERBEROS_OPTIONS,
  name: { type: 'string' },
  members: { type: 'string' },
  observers: { type: 'string' },
  'keep-snapshots': { type: 'string' },
  ...WATCH_OPTIONS,
  'safe-mode': { type: 'string' },
  protect: { type: 'string', multiple: true },
  alerts: { type: 'string' },
  ...BACKUP_OPTIONS,
} as const;

type FlagValues = ReturnType<typeof parseArgs<{ readonly options: typeof OPTIONS }>>['values'];

/** @throws UsageError */
export function upFlagValues(args: readonly string[]): FlagValues {
  try {
    return parseArgs({ args: [...args], options: OPTIONS }).values;
  } catch (error) {
    throw new UsageError((error as Error).message);
  }
}
