import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { ConfigError } from '@vivarium/config';
import type { SettingsReader } from './settings.ts';
import type { TlsConfig, TlsKeys } from './zoo-config.ts';

type Version = TlsConfig['minVersion'];

const VERSIONS: Readonly<Record<string, Version>> = { 'tlsv1.2': 'TLSv1.2', 'tlsv1.3': 'TLSv1.3' };
/** Maximum number of simultaneous TLS handshakes. Apache has no such limit. */
const MAX_HANDSHAKES = 250;

/** Keys that are stricter than their defaults, so that a typo in them would weaken TLS. */
const RESTRICTIONS = ['ciphersuites', 'crl', 'enabledProtocols', 'ocsp'];

const STORE_TYPES = { jks: 'JKS', pem: 'PEM', pkcs12: 'PKCS12' };

/** Reads the zoo.cfg settings of the TLS client port. */
export function readTlsConfig(settings: SettingsReader, hasSecurePort: boolean): TlsConfig {
  settings.refuseMisspelledSafeguards(['ssl.clientHostnameVerification']);
  const reload = settings.boolean('client.certReload', false);
  const tls = readTlsKeys(
    settings,
    'ssl',
    hasSecurePort ? 'secureClientPort' : 'client.portUnification',
    reload,
  );
  const checksNames = settings.boolean('ssl.hostnameVerification', true);
  settings.passOver(['ssl.context.supplier.class', 'ssl.closeHandshakeDetectionTimeoutMillis']);
  settings.passOver(['ssl.authProvider', 'ssl.sslProvider']);
  return {
    ...tls,
    checksAddresses: settings.boolean('ssl.clientHostnameVerification', false) && checksNames,
    maxHandshakes: settings.integer('netty.server.outstandingHandshake.limit', MAX_HANDSHAKES, { min: -1 }),
  };
}

/** Reads the TLS settings under `prefix`: `ssl` for the client port, `ssl.quorum` for members and the AdminServer. */
export function readTlsKeys(
  settings: SettingsReader,
  prefix: TlsKeys['prefix'],
  needs: string,
  reload: boolean,
  side: 'server' | 'client' = 'server',
): TlsKeys {
  settings.refuseMisspelledSafeguards(RESTRICTIONS.map((key) => `${prefix}.${key}`));
  const storeNames = storesOfSide(settings, prefix, side);
  const { keyStore = `${prefix}.keyStore`, trustStore = `${prefix}.trustStore` } = storeNames ?? {};
  const keyStorePath = storePath(settings, keyStore);
  if (keyStorePath === null)
    throw new ConfigError(
      `${needs} requires ${prefix}.keyStore.location: a file with the private key and its certificates`,
    );
  const clientAuth = settings.choice(
    `${prefix}.clientAuth`,
    { none: 'none' as const, want: 'want' as const, need: 'need' as const },
    'need',
  );
  const trustStorePath = storePath(settings, trustStore);
  if (trustStorePath === null && clientAuth !== 'none')
    throw new ConfigError(
      `${prefix}.clientAuth=${clientAuth} requires ${prefix}.trustStore.location: a file with the CA certificates for ${prefix === 'ssl' ? 'clients' : 'members'}`,
    );
  for (const key of [`${prefix}.crl`, `${prefix}.ocsp`])
    if (settings.boolean(key, false)) throw settings.wrong(key, 'revocation checks are not supported');
  return {
    prefix,
    ...(storeNames && { storeNames }),
    keyStorePath,
    keyStorePassword: storePassword(settings, keyStore),
    keyStorePasswordPath: settings.text(`${keyStore}.passwordPath`),
    trustStorePath,
    trustStorePassword: storePassword(settings, trustStore),
    trustStorePasswordPath: settings.text(`${trustStore}.passwordPath`),
    clientAuth,
    ...readVersions(settings, prefix),
    ciphers: settings.list(`${prefix}.ciphersuites`)?.join(':') ?? null,
    handshakeTimeoutMs: settings.integer(`${prefix}.handshakeDetectionTimeoutMillis`, 5000, {
      min: 1,
      unit: 'ms',
    }),
    reload,
  };
}

/**
 * From Apache 3.10 on, the side that dials can have its own key store, and the side that accepts its own trust store.
 * Source: X509Util.
 */
function storesOfSide(
  settings: SettingsReader,
  prefix: string,
  side: 'server' | 'client',
): TlsKeys['storeNames'] {
  for (const store of ['trustStore', 'client.keyStore', 'server.trustStore'])
    settings.passOver(
      ['location', 'password', 'passwordPath', 'type'].map((part) => `${prefix}.${store}.${part}`),
    );
  const store = side === 'client' ? 'keyStore' : 'trustStore';
  const name = `${prefix}.${side}.${store}`;
  return settings.text(`${name}.location`) === null ? undefined : { [store]: name };
}

function storePath(settings: SettingsReader, store: string): string | null {
  // The `type` key is validated but not used. The store's format is detected from the file's content, as Java does for
  // JKS and PKCS#12.
  settings.choice(`${store}.type`, STORE_TYPES, null);
  const location = settings.text(`${store}.location`);
  return location === null ? null : resolve(location);
}

export function storePassword(settings: SettingsReader, store: string): string | null {
  const direct = settings.text(`${store}.password`);
  const file = settings.text(`${store}.passwordPath`);
  return file === null ? direct : passwordIn(file, store);
}

/**
 * Reads the password of a key or trust store from the first line of `file`. `store` is the prefix of the store's
 * zoo.cfg keys, for the error message.
 *
 * @throws ConfigError if the file cannot be read
 */
export function passwordIn(file: string, store: string): string {
  try {
    return readFileSync(file, 'utf8').split(/\r?\n/)[0]!;
  } catch (cause) {
    throw new ConfigError(`${store}.passwordPath=${file} cannot be read`, { cause });
  }
}

/**
 * Returns the range of allowed TLS versions, from the key `enabledProtocols`. If that key is not set, the range is from
 * TLS 1.2 to the version in the key `protocol`.
 */
export function readVersions(
  settings: SettingsReader,
  prefix: TlsKeys['prefix'] = 'ssl',
): { minVersion: Version; maxVersion: Version } {
  const newest = settings.choice(`${prefix}.protocol`, VERSIONS, 'TLSv1.3');
  const enabled =
    settings.list(`${prefix}.enabledProtocols`) ?? (newest === 'TLSv1.3' ? ['TLSv1.2', newest] : [newest]);
  const versions = enabled.map((name) => VERSIONS[name.toLowerCase()]);
  if (versions.includes(undefined) || versions.length === 0)
    throw settings.wrong(`${prefix}.enabledProtocols`, 'only TLSv1.2 and TLSv1.3 are supported');
  return {
    minVersion: versions.includes('TLSv1.2') ? 'TLSv1.2' : 'TLSv1.3',
    maxVersion: versions.includes('TLSv1.3') ? 'TLSv1.3' : 'TLSv1.2',
  };
}
