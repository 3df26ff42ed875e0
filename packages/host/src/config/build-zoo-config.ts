import { isIP, SocketAddress } from 'node:net';
import { resolve } from 'node:path';
import { ConfigError, parseDuration } from '@vivarium/config';
import { FOUR_LETTER_COMMANDS } from '@vivarium/engine';
import { readAdminConfig } from './admin-settings.ts';
import { readEnsembleConfig } from './ensemble-settings.ts';
import { IGNORED_KEYS } from './ignored-keys.ts';
import { readSaslConfig } from './login-settings.ts';
import { readMemberConfig } from './member-settings.ts';
import { readMyid } from './myid.ts';
import { SAVE_PLAIN } from './plain-text.ts';
import { readServerList, type ServerList } from './server-list.ts';
import { HIDDEN, type Setting, type SettingsReader } from './settings.ts';
import { readTlsConfig } from './tls-settings.ts';
import type { ListenAddress, MetricsConfig, StorageConfig, ZooConfig } from './zoo-config.ts';

const MAX_CNXNS = 20_000;
const MIN_SNAP_RETAIN_COUNT = 3;

type ReadSettings = (file: string) => Map<string, Setting>;

/**
 * Turns settings into a configuration. Sources: Apache's QuorumPeerConfig and ZooKeeperServerMain.
 *
 * @param knownMyid server id to use instead of reading the file `myid` in the data folder
 */
export function buildZooConfig(
  settings: SettingsReader,
  file: string | null,
  readSettings: ReadSettings,
  knownMyid?: number,
): ZooConfig {
  const dataDir = resolve(settings.requiredText('dataDir', 'specify the data directory'));
  const dataLogDir = resolve(settings.text('dataLogDir') ?? dataDir);
  settings.choice('electionAlg', { 3: 3 }, 3);
  const servers = readServers(settings, readSettings);
  const myid = knownMyid ?? readMyid(dataDir);
  const listed = servers.servers.find((server) => server.sid === myid);
  const clientPort = readClientPort(settings, 'clientPort', listed?.client ?? null);
  const secureClientPort = readClientPort(settings, 'secureClientPort', listed?.secureClient ?? null);
  const connections = { floor: 0, unit: 'connections, 0 = no limit' };
  const hasUnifiedPort = readPortUnification(settings) && clientPort !== null;
  const ensemble = readEnsembleConfig(settings, servers, myid, dataDir);
  const metrics = readMetrics(settings);
  const config = {
    file,
    dataDir,
    dataLogDir,
    clientPort,
    secureClientPort,
    listenBacklog: settings.integer('clientPortListenBacklog', -1, { floor: -1, unit: 'connections' }),
    maxClientCnxns: settings.integer('maxClientCnxns', 60, connections),
    maxCnxns: settings.integer('maxCnxns', MAX_CNXNS, connections),
    tls:
      secureClientPort === null && !hasUnifiedPort
        ? null
        : readTlsConfig(settings, secureClientPort !== null),
    hasUnifiedPort,
    fourLetterWords: readWhitelist(settings),
    metrics,
    admin: readAdminConfig(settings),
    storage: readStorage(settings),
    member: {
      ...readMemberConfig(settings),
      hasHistograms: metrics !== null,
      ...(ensemble === null ? {} : { sid: ensemble.sid }),
    },
    sasl: readSaslConfig(settings),
    servers,
    ensemble,
  };
  if (clientPort === null && secureClientPort === null && settings.misspelling('clientPort') !== null)
    throw settings.missing('clientPort', '');
  if (clientPort === null && secureClientPort === null)
    throw new ConfigError(
      `${file ?? 'the configuration'}: neither clientPort nor secureClientPort is set, so clients cannot connect`,
    );
  warnAboutOthers(settings, secureClientPort !== null);
  return { ...config, warnings: settings.warnings };
}

/** Reads the server lines. They are either all in the main file or all in dynamicConfigFile. */
function readServers(settings: SettingsReader, readSettings: ReadSettings): ServerList {
  const standaloneEnabled = settings.boolean('standaloneEnabled', true);
  const multiAddress = settings.boolean('multiAddress.enabled', false);
  const own = ['server.', 'group.', 'weight.'].flatMap((prefix) => settings.withPrefix(prefix));
  const dynamic = settings.text('dynamicConfigFile');
  if (dynamic !== null && own.length > 0)
    throw new ConfigError(`${own[0]![1].place}: ${own[0]![0]} must be in ${dynamic} (dynamicConfigFile)`);
  const lines = dynamic === null ? own : [...readDynamic(readSettings(dynamic), dynamic)];
  const list = readServerList(lines, multiAddress);
  if (list.servers.length > 0 && list.voters.length === 0)
    throw new ConfigError('the server lines list only observers: at least one participant is required');
  if (list.voters.length === 1 && standaloneEnabled && list.observers.length > 0)
    throw new ConfigError(
      'the server lines list observers but only one participant: observers require an ensemble',
    );
  if (!standaloneEnabled && list.voters.length === 0)
    throw new ConfigError('standaloneEnabled=false requires server lines, but there are none');
  return dynamic === null ? list : { ...list, version: versionIn(dynamic) };
}

/** Parses the hex version in a file name such as `zoo.cfg.dynamic.10000000a`; 0 if there is none. */
function versionIn(dynamic: string): number {
  const digits = /\.([0-9a-fA-F]{1,16})$/.exec(dynamic)?.[1];
  return digits === undefined ? 0 : Number.parseInt(digits, 16);
}

function* readDynamic(found: Map<string, Setting>, file: string): Generator<[string, Setting]> {
  for (const [key, setting] of found) {
    if (key.startsWith(HIDDEN))
      throw new ConfigError(`${setting.place}: a byte-order mark hides this line; ${SAVE_PLAIN}`);
    if (!/^(server|group|weight)\./.test(key))
      throw new ConfigError(`${setting.place}: ${key} is not allowed in ${file} (dynamicConfigFile)`);
    yield [key, setting];
  }
}

function readClientPort(
  settings: SettingsReader,
  key: 'clientPort' | 'secureClientPort',
  fromServerLine: { host: string; port: number } | null,
): ListenAddress | null {
  const own = readListenAddress(settings, key);
  if (fromServerLine === null) return own;
  const listed = { address: specificAddress(fromServerLine.host), port: fromServerLine.port };
  if (own !== null && own.port !== listed.port)
    throw settings.wrong(key, `it differs from the client port ${listed.port} of this server's line`);
  if (own !== null && own.address !== null && !mayBeSame(own.address, fromServerLine.host))
    throw settings.wrong(`${key}Address`, `it differs from ${fromServerLine.host} in this server's line`);
  return listed;
}

function readPortUnification(settings: SettingsReader): boolean {
  const key = 'client.portUnification';
  if (!settings.boolean(key, false)) return false;
  if (settings.text('ssl.keyStore.location') !== null) return true;
  settings.warnIfSet(key, 'without ssl.keyStore.location, clients cannot use TLS');
  return false;
}

/** Returns `address` unchanged, or null if it is a wildcard that means all interfaces. */
function specificAddress(address: string | null): string | null {
  return address === null || canonical(address) === '0.0.0.0' || canonical(address) === '::' ? null : address;
}

/** Whether two hosts may be the same: false only for two different IP addresses. Host names are not resolved. */
function mayBeSame(one: string, other: string): boolean {
  return isIP(one) === 0 || isIP(other) === 0 || canonical(one) === canonical(other);
}

/** Normalizes an IP address, so that different spellings of the same address compare equal. */
function canonical(address: string): string {
  return isIP(address) === 6 ? new SocketAddress({ address, family: 'ipv6' }).address : address;
}

function readListenAddress(
  settings: SettingsReader,
  key: 'clientPort' | 'secureClientPort',
): ListenAddress | null {
  const port = settings.port(key);
  const address = settings.text(`${key}Address`);
  if (port === null && address !== null)
    throw settings.wrong(`${key}Address`, `it requires ${key} to be set`);
  return port === null ? null : { address: specificAddress(address), port };
}

/**
 * Returns the allowed four-letter commands, by Apache's rules: those in the whitelist, or all if it has `*`. `srvr` is
 * always allowed, because zkServer.sh status needs it. `isro` is allowed if read-only mode is enabled.
 */
function readWhitelist(settings: SettingsReader): ReadonlySet<string> {
  const listed = settings.list('4lw.commands.whitelist') ?? [];
  const words = new Set<string>(listed.includes('*') ? FOUR_LETTER_COMMANDS : listed);
  if (settings.boolean('readonlymode.enabled', false)) words.add('isro');
  return words.add('srvr');
}

const PROMETHEUS = 'org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider';

function readMetrics(settings: SettingsReader): MetricsConfig | null {
  const provider = settings.text('metricsProvider.className');
  const host = settings.text('metricsProvider.httpHost') ?? '0.0.0.0';
  const port = settings.integer('metricsProvider.httpPort', 7000, { max: 65_535, unit: 'a port' });
  settings.withPrefix('metricsProvider.');
  if (provider === null || provider.endsWith('.DefaultMetricsProvider')) return null;
  if (provider.endsWith('.NullMetricsProvider')) return null;
  if (!provider.endsWith('.PrometheusMetricsProvider'))
    throw settings.wrong('metricsProvider.className', `must be the full name ${PROMETHEUS}`);
  return { host, port };
}

function readStorage(settings: SettingsReader): StorageConfig {
  let snapRetainCount = settings.integer('autopurge.snapRetainCount', 3, { min: -(2 ** 31) });
  if (snapRetainCount < MIN_SNAP_RETAIN_COUNT) {
    settings.warnings.push(`autopurge.snapRetainCount=${snapRetainCount} is too low: using 3`);
    snapRetainCount = MIN_SNAP_RETAIN_COUNT;
  }
  const compression = settings.choice(
    'snapshot.compression.method',
    { '': '', plain: '', gz: 'gz', snappy: 's' },
    '',
  );
  if (compression !== '')
    settings.warnIfSet('snapshot.compression.method', 'snapshots are written uncompressed');
  const forceSync = settings.yesNo('forceSync', true);
  if (!forceSync) settings.warnIfSet('forceSync', 'a machine crash can lose acknowledged writes');
  return {
    preAllocBytes: settings.integer('preAllocSize', 65_536, { floor: 0, unit: 'KB' }) * 1024,
    txnLogSizeLimitBytes: settings.integer('txnLogSizeLimitInKb', 0, { floor: 0, unit: 'KB' }) * 1024,
    fsyncWarningMs: settings.integer('fsync.warningthresholdms', 1000, { unit: 'ms' }),
    forceSync,
    trustEmptySnapshot: settings.boolean('snapshot.trust.empty', false),
    snapRetainCount,
    purgeIntervalMs: readPurgeInterval(settings),
  };
}

/**
 * Returns `autopurge.purgeInterval` in ms; 0 turns purging off. A number without a unit means hours. Apache accepts
 * units from version 3.10 on.
 */
function readPurgeInterval(settings: SettingsReader): number {
  const key = 'autopurge.purgeInterval';
  if (!settings.has(key)) return 0;
  const [, digits, unit = 'h'] = /^([+-]?[0-9]+)(ms|[smhd])?$/i.exec(settings.text(key) ?? '') ?? [];
  if (digits === undefined)
    throw settings.wrong(
      key,
      'must be a whole number of hours, or a whole number followed by ms, s, m, h or d',
    );
  return Math.max(0, Number(digits) * parseDuration(`1${unit}`)!);
}

function warnAboutOthers(settings: SettingsReader, hasSecurePort: boolean): void {
  for (const prefix of ['ssl.quorum.', 'observer.', 'nio.', 'netty.', 'pathStats.'])
    settings.withPrefix(prefix);
  settings.passOver(IGNORED_KEYS);
  if (!hasSecurePort) settings.withPrefix('ssl.');
  settings.refuseMisspelledSafeguards();
  settings.warnUnknown();
}
