import { ConfigError } from '@vivarium/config';
import { type MemberConfig, SESSIONLESS_TIMEOUT_MS } from '@vivarium/engine';
import { readAuthProviders, readEnforcedAuth } from './login-settings.ts';
import type { SettingsReader } from './settings.ts';

/** Server id of a standalone server, whatever its myid says. Source: Apache's ZooKeeperServer. */
const STANDALONE_SID = 1;
const SUPER_DIGEST = 'DigestAuthenticationProvider.superDigest';

/**
 * Reads the settings of a member's engine. Units and defaults follow Apache's ZooKeeperServer and PrepRequestProcessor.
 */
export function readMemberConfig(settings: SettingsReader): MemberConfig {
  const ms = { unit: 'ms' };
  const tickTimeMs = settings.integer('tickTime', 3000, { min: 1, unit: 'ms' });
  const minSessionTimeoutMs = sessionTimeout(settings, 'minSessionTimeout', tickTimeMs * 2);
  const maxSessionTimeoutMs = sessionTimeout(settings, 'maxSessionTimeout', tickTimeMs * 20);
  if (minSessionTimeoutMs > maxSessionTimeoutMs)
    throw new ConfigError(
      `minSessionTimeout (${minSessionTimeoutMs} ms) must not be larger than maxSessionTimeout (${maxSessionTimeoutMs} ms)`,
    );
  const providers = readAuthProviders(settings);
  const maxBufferBytes = settings.integer('jute.maxbuffer', 0xfffff, { min: 1, unit: 'bytes' });
  if (maxBufferBytes < 1024)
    settings.warnIfSet('jute.maxbuffer', 'the unit is bytes; a larger request disconnects its client');
  const skipAcl = settings.yesNo('skipACL', false);
  if (skipAcl)
    settings.warnIfSet('skipACL', 'every client may read and change every znode, whatever its ACL says');
  return {
    sid: STANDALONE_SID,
    tickTimeMs,
    minSessionTimeoutMs,
    maxSessionTimeoutMs,
    sessionlessTimeoutMs: settings.integer('nio.sessionlessCnxnTimeout', SESSIONLESS_TIMEOUT_MS, {
      min: 1,
      ...ms,
    }),
    maxBufferBytes,
    multiReadMaxOps: settings.integer('multiRead.maxOps', 0, { floor: 0, unit: 'operations, 0 = no limit' }),
    multiReadMaxBytes: settings.integer('multiRead.maxResponseBytes', 0, {
      floor: 0,
      max: Number.MAX_SAFE_INTEGER,
      unit: 'bytes, 0 = no limit',
    }),
    globalOutstandingLimit: settings.integer('globalOutstandingLimit', 1000, { floor: 1, unit: 'requests' }),
    snapCount: settings.integer('snapCount', 100_000, { floor: 2, unit: 'transactions' }),
    snapSizeLimitBytes: settings.integer('snapSizeLimitInKb', 4_194_304, { floor: 0, unit: 'KB' }) * 1024,
    extendedTypesEnabled: settings.boolean('extendedTypesEnabled', false),
    enforceQuota: settings.boolean('enforceQuota', false),
    skipAcl,
    reconfigEnabled: settings.boolean('reconfigEnabled', false),
    readOnlyEnabled: settings.boolean('readonlymode.enabled', false),
    containerCheckIntervalMs: settings.integer('znode.container.checkIntervalMs', 60_000, { min: 1, ...ms }),
    containerMaxPerMinute: settings.integer('znode.container.maxPerMinute', 10_000, { min: 1 }),
    containerMaxNeverUsedIntervalMs: settings.integer('znode.container.maxNeverUsedIntervalMs', 0, {
      floor: 0,
      ...ms,
    }),
    superDigest: readSuperDigest(settings),
    superCertificate: settings.text('X509AuthenticationProvider.superUser'),
    digestAlgorithm: settings.choice(
      'DigestAuthenticationProvider.digestAlg',
      { sha1: 'SHA1' as const },
      'SHA1',
    ),
    digestAuthEnabled: settings.boolean('DigestAuthenticationProvider.enabled', true),
    ...readEnforcedAuth(settings, providers.saslAclsEnabled),
    ...providers,
    anySaslUser: settings.text('letAnySaslUserDoX'),
  };
}

/** Reads a session timeout. -1 means "not set", as in Apache. */
function sessionTimeout(settings: SettingsReader, key: string, fallbackMs: number): number {
  const value = settings.integer(key, -1, { min: -1, unit: 'ms' });
  return value === -1 ? fallbackMs : value;
}

function readSuperDigest(settings: SettingsReader): string | null {
  const digest = settings.text(SUPER_DIGEST);
  if (digest === null) return null;
  if (!/^[^:]+:[^:]+$/.test(digest))
    throw settings.wrong(SUPER_DIGEST, 'must be user:base64(sha1(user:password))');
  settings.warnings.push(`${SUPER_DIGEST} is set: anyone with its password can bypass all ACLs`);
  return digest;
}
