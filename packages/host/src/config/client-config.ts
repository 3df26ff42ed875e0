import { basename, resolve } from 'node:path';
import type { ConnectionOptions } from 'node:tls';
import {
  type ClientText,
  ConfigError,
  type DeclaredKerberos,
  decodedText,
  KeyStores,
  parseClientFlags,
  type StoreContents,
} from '@vivarium/config';
import { SettingsReader } from './settings.ts';
import { readVersions, storePassword } from './tls-settings.ts';

/** `ssl.key` is a private key in a file of its own, as ClickHouse has it. */
const STORES = ['ssl.keyStore', 'ssl.key', 'ssl.trustStore'] as const;
type Store = (typeof STORES)[number];
/** Reads a key store or trust store. Returns null if that store is not configured. */
type ReadStore = (settings: SettingsReader, store: Store) => StoreContents | null;

type Environment = Readonly<Record<string, string | undefined>>;

/** Client settings that a connect string cannot contain. */
export interface ClientConfig {
  /** TLS options; null for plain TCP. */
  readonly tls: ConnectionOptions | null;
  /** zookeeper.request.timeout. Null if unset or 0, which means no limit in Apache's client. */
  readonly requestTimeoutMs: number | null;
  /** Settings for the Kerberos principal of the servers; absent if there are none. */
  readonly kerberosService?: DeclaredKerberos;
}

/** Reads the TLS settings for a port that is known to use TLS. @throws ConfigError */
export async function loadClientTls(env: Environment): Promise<ConnectionOptions> {
  const settings = settingsIn(flagTexts(env));
  return tlsOf(settings, await openStores(settings));
}

async function openStores(settings: SettingsReader): Promise<ReadStore> {
  const locationOf = (store: Store) => settings.text(`${store}.location`);
  const paths = STORES.map(locationOf).filter((path) => path !== null);
  const stores = await KeyStores.open(paths);
  return (_settings, store) => {
    const path = locationOf(store);
    return path === null
      ? null
      : stores.read(resolve(path), storePassword(settings, store), `${store}.location`);
  };
}

/** Reads the JVM flags in the order in which Apache's scripts pass them, so JVMFLAGS has priority. */
export function flagTexts(env: Environment): ClientText[] {
  return ['CLIENT_JVMFLAGS', 'JVMFLAGS'].map((place) => parseClientFlags(env[place] ?? '', place));
}

/** Returns the text of a file, and its name for messages. @throws ConfigError */
export function clientFile(file: string): [text: string, source: string] {
  try {
    return [decodedText(file, 'latin1'), basename(file)];
  } catch (cause) {
    const { code } = (cause as Error).cause as NodeJS.ErrnoException;
    throw new ConfigError(`cannot read the configuration ${resolve(file)}: ${code}`, { cause });
  }
}

/**
 * Reads the supported keys of Apache's ZKClientConfig from these texts, of which later ones have priority. Ignores unknown
 * keys, like Apache.
 *
 * @throws ConfigError that names the invalid key and its allowed values
 */
export async function loadConfigOf(texts: readonly ClientText[]): Promise<ClientConfig> {
  const settings = settingsIn(texts);
  return {
    // Without TLS, the stores need not exist.
    tls: settings.boolean('client.secure', false) ? tlsOf(settings, await openStores(settings)) : null,
    requestTimeoutMs: settings.optionalInteger('request.timeout', { unit: 'ms' }) || null,
    ...kerberosServiceOf(settings),
  };
}

function settingsIn(texts: readonly ClientText[]): SettingsReader {
  return new SettingsReader(new Map(texts.flatMap(({ settings }) => settings)));
}

function kerberosServiceOf(settings: SettingsReader): Pick<ClientConfig, 'kerberosService'> {
  const given = Object.entries({
    serviceName: settings.text('sasl.client.username'),
    servicePrincipal: settings.text('server.principal'),
    serverRealm: settings.text('server.realm'),
    canonicalizeHostname: settings.boolean('sasl.client.canonicalize.hostname', true) ? null : false,
    krb5Conf: settings.text('java.security.krb5.conf'),
  }).filter(([, value]) => value !== null);
  return given.length === 0 ? {} : { kerberosService: Object.fromEntries(given) };
}

function tlsOf(settings: SettingsReader, read: ReadStore): ConnectionOptions {
  const own = read(settings, 'ssl.keyStore');
  const trusted = read(settings, 'ssl.trustStore');
  const password = storePassword(settings, 'ssl.keyStore');
  const ciphers = settings.list('ssl.ciphersuites')?.join(':') ?? null;
  return {
    ...(own === null
      ? {}
      : { key: (read(settings, 'ssl.key') ?? own).privateKey ?? '', cert: own.certificates ?? '' }),
    ...(password === null ? {} : { passphrase: password }),
    ...(trusted === null ? {} : { ca: trusted.authorities ?? trusted.certificates ?? '' }),
    ...(ciphers === null ? {} : { ciphers }),
    ...(settings.boolean('ssl.hostnameVerification', true) ? {} : { checkServerIdentity: () => undefined }),
    ...readVersions(settings),
  };
}
