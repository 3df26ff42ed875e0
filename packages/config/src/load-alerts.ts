import { ConfigError } from './config-error.ts';
import type { DeclaredAlerts, DeclaredDestination } from './declared-alerts.ts';
import { decodedText } from './decoded-text.ts';
import type { KnownRules } from './read-alerts.ts';
import { type Environment, readSecret } from './read-secret.ts';
import { isWebAddress } from './web-address.ts';

/** Path of Alertmanager's alerts API, used if the configured URL has no path. */
const ALERTMANAGER_PATH = '/api/v2/alerts';

/**
 * Reads the section `alerts:` of a YAML file. Also reads each secret destination URL once, so that mistakes show at
 * startup. `known` lists the supported alert rules.
 *
 * @throws ConfigError with file, line, column and how to fix it
 */
export async function loadAlerts(path: string, known: KnownRules): Promise<DeclaredAlerts> {
  // Imported on demand, because nothing else at startup needs a YAML parser.
  const { readAlerts } = await import('./read-alerts.ts');
  const alerts = readAlerts(path, decodedText(path), known);
  for (const destination of alerts.to) destinationAddress(destination);
  return alerts;
}

/**
 * Returns the URL of an alert destination. Rereads a secret URL on each call, so that a rotated secret takes effect.
 *
 * @throws ConfigError if the secret is unreadable or not a URL; the message never contains the secret
 */
export function destinationAddress(
  { kind, url, place }: DeclaredDestination,
  env: Environment = process.env,
): URL {
  const text = 'text' in url ? url.text : readSecret(url, place, env).trim();
  if (!isWebAddress(text))
    throw new ConfigError(`${place}: the secret is not an address that begins with http:// or https://`);
  const address = new URL(text);
  if (kind === 'alertmanager' && address.pathname === '/') address.pathname = ALERTMANAGER_PATH;
  return address;
}
