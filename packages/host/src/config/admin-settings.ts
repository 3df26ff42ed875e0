import type { SettingsReader } from './settings.ts';
import { readTlsKeys } from './tls-settings.ts';
import type { TlsKeys } from './zoo-config.ts';

/** Configuration of the AdminServer, which answers commands over HTTP. */
export interface AdminConfig {
  readonly host: string;
  /** 0 = any free port. */
  readonly port: number;
  /** URL path prefix of all commands, without a trailing slash. */
  readonly commandUrl: string;
  readonly idleTimeoutMs: number;
  readonly snapshotEnabled: boolean;
  readonly restoreEnabled: boolean;
  /** Minimum interval between two `snapshot` commands, and between two `restore` commands. */
  readonly limitIntervalMs: number;
  /** TLS settings for HTTPS; null if the AdminServer serves only HTTP. */
  readonly tls: AdminTls | null;
}

export interface AdminTls {
  readonly keys: TlsKeys;
  /** Whether the HTTPS port also accepts plain HTTP. */
  readonly acceptsPlain: boolean;
}

/** Reads the AdminServer's settings; null unless it is enabled, as in Apache 3.10. */
export function readAdminConfig(settings: SettingsReader): AdminConfig | null {
  const enabled = settings.boolean('admin.enableServer', false);
  const config = {
    host: settings.text('admin.serverAddress') ?? '0.0.0.0',
    port: settings.port('admin.serverPort') ?? 8080,
    commandUrl: (settings.text('admin.commandURL') ?? '/commands').replace(/\/+$/, ''),
    idleTimeoutMs: settings.integer('admin.idleTimeout', 30_000, { unit: 'ms' }),
    // Apache enables both, but they read and replace every znode for anyone whom the root's ACL admits.
    snapshotEnabled: settings.boolean('admin.snapshot.enabled', false),
    restoreEnabled: settings.boolean('admin.restore.enabled', false),
    limitIntervalMs: settings.integer('admin.rateLimiterIntervalInMS', 300_000, { unit: 'ms' }),
  };
  const forced = settings.boolean('admin.forceHttps', false);
  const unified = settings.boolean('admin.portUnification', false);
  const needsCertificate = settings.boolean('admin.needClientAuth', false);
  if (!enabled) return null;
  if (!forced && !unified) return { ...config, tls: null };
  const key = forced ? 'admin.forceHttps' : 'admin.portUnification';
  if (settings.text('ssl.quorum.keyStore.location') === null) {
    // If HTTPS is requested but no key store is set, disable the AdminServer. Like Apache, never fall back to HTTP.
    settings.warnIfSet(key, 'it requires ssl.quorum.keyStore.location, so the AdminServer is disabled');
    return null;
  }
  const keys = readTlsKeys(settings, 'ssl.quorum', key, false);
  const clientAuth = needsCertificate ? 'need' : 'none';
  return { ...config, tls: { keys: { ...keys, clientAuth }, acceptsPlain: !forced } };
}
