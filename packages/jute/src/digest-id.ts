import { sha1 } from './sha1.ts';

const utf8 = new TextEncoder();

/**
 * Returns `user:base64(sha1(user:password))` for `user:password`; the user ends at the first colon. Source:
 * Apache's DigestAuthenticationProvider with its default algorithm.
 */
export function digestIdOf(userPassword: string): string {
  const colon = userPassword.indexOf(':');
  const user = colon === -1 ? userPassword : userPassword.slice(0, colon);
  return `${user}:${btoa(String.fromCharCode(...sha1(utf8.encode(userPassword))))}`;
}
