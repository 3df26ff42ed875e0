import type { FastifyRequest } from 'fastify';
import { type CookieScope, cookieOf } from '../session/cookie.ts';

const MAX_AGE_S = 30 * 24 * 3_600;

/**
 * Returns a `Set-Cookie` value that marks this browser as signing in with OpenID, or that clears the cookie if
 * `isWanted` is false. After a server restart, a browser with this cookie is redirected straight to the provider, so
 * the user does not have to type anything.
 */
export function rememberProvider(scope: CookieScope, isWanted: boolean): string {
  const end = `Path=${scope.path}; HttpOnly; SameSite=Lax${scope.isSecure ? '; Secure' : ''}`;
  return isWanted
    ? `${scope.cookie}-by=oidc; ${end}; Max-Age=${MAX_AGE_S}`
    : `${scope.cookie}-by=; ${end}; Max-Age=0`;
}

export function usesProvider({ headers }: FastifyRequest, scope: CookieScope): boolean {
  return cookieOf(headers.cookie, `${scope.cookie}-by`) === 'oidc';
}
