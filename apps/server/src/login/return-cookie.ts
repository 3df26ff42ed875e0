import type { FastifyRequest } from 'fastify';
import { cookieOf, type Place } from '../auth/cookie.ts';

const MAX_AGE_S = 30 * 24 * 3_600;

/**
 * Returns the cookie that remembers that this browser signs in with OpenID, or clears it. After a server restart, the
 * user is then redirected straight to the provider and comes back without typing anything.
 */
export function rememberProvider(place: Place, isWanted: boolean): string {
  const end = `Path=${place.path}; HttpOnly; SameSite=Lax${place.isSecure ? '; Secure' : ''}`;
  return isWanted
    ? `${place.cookie}-by=oidc; ${end}; Max-Age=${MAX_AGE_S}`
    : `${place.cookie}-by=; ${end}; Max-Age=0`;
}

export function usesProvider({ headers }: FastifyRequest, place: Place): boolean {
  return cookieOf(headers.cookie, `${place.cookie}-by`) === 'oidc';
}
