import type { IncomingHttpHeaders } from 'node:http';
import { apiError, type FaultError } from '../base/faults.ts';
import type { TeamSettings } from '../base/team-settings.ts';

/** The settings from which the server's address follows. */
export interface AddressSettings {
  /** Team configuration; null for a single-user dashboard, whose printed sign-in URL grants all rights. */
  readonly team: TeamSettings | null;
  /** The port of the server; known once it listens. */
  readonly port: () => number;
}

/** Loopback hosts, which no other site can use. Any port is accepted, because an SSH tunnel may change it. */
const LOOPBACK = /^(?:127\.0\.0\.1|localhost|\[::1\]):\d{1,5}$/i;
const LOOPBACK_NAMES = ['127.0.0.1', 'localhost', '[::1]'];

/** Returns the configured public URL of a team server; null with `vivarium up`, which listens only on loopback. */
function publicUrlOf({ team }: Pick<AddressSettings, 'team'>): URL | null {
  return team?.current().server.publicUrl ?? null;
}

/** Returns the server's base URL as browsers see it, without a trailing slash. */
export function addressOf(settings: AddressSettings): string {
  const url = new URL(publicUrlOf(settings) ?? 'http://127.0.0.1:0/');
  // Port 0 lets the operating system choose, so substitute the actual port.
  if (url.port === '0') url.port = String(settings.port());
  return url.href.replace(/\/$/, '');
}

/** Returns the base path of the dashboard's URL, with a slash at both ends. */
export function basePathOf(served: Pick<AddressSettings, 'team'>): string {
  return publicUrlOf(served)?.pathname ?? '/';
}

/**
 * Checks that the Host header names this server, to prevent DNS rebinding.
 *
 * @returns the host
 * @throws BAD_HOST, or OTHER_HOST if a public URL is configured; OTHER_HOST includes that URL
 */
export function checkedHost(settings: AddressSettings, { host = '' }: IncomingHttpHeaders): string {
  const url = publicUrlOf(settings);
  // A team's port may be published as 80, which browsers leave out.
  if (isLocal(url) && (LOOPBACK.test(host) || (url !== null && LOOPBACK_NAMES.includes(host)))) return host;
  if (url === null) throw apiError('BAD_HOST');
  if (hostAt(url, host) !== url.host) throw apiError('OTHER_HOST', { about: addressOf(settings) });
  return host;
}

/** Returns the origin of the server's own pages for a checked host. */
export function ownOrigin(settings: AddressSettings, host: string): string {
  const url = publicUrlOf(settings);
  return url === null || isLocal(url) ? `${url?.protocol ?? 'http:'}//${host}` : url.origin;
}

/** Returns the error for a cross-origin request. `host` must have passed `checkedHost`. */
export function originRefusal(
  settings: AddressSettings,
  host: string,
  { origin = '' }: IncomingHttpHeaders,
): FaultError {
  const url = publicUrlOf(settings);
  const isOtherProtocol =
    url !== null && hostAt(url, origin.replace(/^https?:\/\//, '')) === hostAt(url, host);
  return isOtherProtocol ? apiError('OTHER_ORIGIN', { about: addressOf(settings) }) : apiError('BAD_ORIGIN');
}

function isLocal(url: URL | null): boolean {
  return url === null || LOOPBACK_NAMES.includes(url.hostname);
}

/** Returns a host as browsers write it in a URL: in lower case, and without the protocol's default port. */
function hostAt({ protocol }: URL, host: string): string | null {
  const text = `${protocol}//${host}`;
  return /^[\w.:[\]-]+$/.test(host) && URL.canParse(text) ? new URL(text).host : null;
}
