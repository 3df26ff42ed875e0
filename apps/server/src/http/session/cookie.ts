import type { AddressSettings } from '../../auth/public-address.ts';

/** The cookie settings that depend on the server's public URL. */
export interface CookieScope {
  /** Base path of the dashboard's URL, with a slash at both ends. */
  readonly path: string;
  /** Whether browsers use https. */
  readonly isSecure: boolean;
  /** Name of the session cookie. */
  readonly cookie: string;
}

/**
 * Returns the name of the session cookie. Browsers share cookies between all ports of a host, so the name
 * contains the port.
 */
export function cookieName(port: number): string {
  return `vivarium-${port}`;
}

/**
 * Derives the cookie settings from the public URL. With https and the base path `/`, the session cookie gets the prefix
 * `__Host-`: browsers then accept it from this host alone, over https.
 */
export function cookieScopeOf({ team, port }: AddressSettings): CookieScope {
  const url = team?.current().server.publicUrl;
  const [path, isSecure] = [url?.pathname ?? '/', url?.protocol === 'https:'];
  return { path, isSecure, cookie: isSecure && path === '/' ? '__Host-vivarium' : cookieName(port()) };
}

/** Returns the value of one cookie in a Cookie header. Values are not unquoted, because our cookies are base64url. */
export function cookieOf(header: string | undefined, name: string): string | undefined {
  for (const pair of header?.split(';') ?? []) {
    const equals = pair.indexOf('=');
    if (equals > 0 && pair.slice(0, equals).trim() === name) return pair.slice(equals + 1).trim();
  }
  return undefined;
}

export function sessionCookie({ cookie, path, isSecure }: CookieScope, secret: string): string {
  return `${cookie}=${secret}; Path=${path}; HttpOnly; SameSite=Strict${isSecure ? '; Secure' : ''}`;
}

/** Returns the header that deletes the cookie of an ended session. */
export function endedCookie(scope: CookieScope): string {
  return `${sessionCookie(scope, '')}; Max-Age=0`;
}
