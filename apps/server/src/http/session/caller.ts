import { KEY_HEADER } from '@vivarium/contract';
import type { FastifyRequest } from 'fastify';
import type { AddressSettings } from '../../auth/public-address.ts';
import { isApiToken, type SignInSecrets } from '../../auth/secrets.ts';
import { apiError } from '../../base/faults.ts';
import type { Principal } from '../../base/principal.ts';
import { cookieOf, cookieScopeOf } from './cookie.ts';
import { noSession } from './no-session.ts';
import { isSamePerson, proxyPerson } from './proxy-person.ts';

/** The sender of a request. `secret` is their session secret or their API token. */
export interface Caller {
  readonly principal: Principal;
  readonly secret: string;
}

export interface CallerDeps extends AddressSettings {
  readonly secrets: SignInSecrets;
}

/** Returns the API token in the Authorization header; null if there is none, as in requests from browsers. */
export function apiTokenOf({ headers }: FastifyRequest): string | null {
  const [, token = ''] = /^Bearer +(\S+)$/i.exec(headers.authorization ?? '') ?? [];
  return isApiToken(token) ? token : null;
}

/** @throws SESSION_ENDED or NO_SESSION without a valid session, BAD_TOKEN for a wrong API token */
export function callerOf(deps: CallerDeps, request: FastifyRequest): Caller {
  const { secrets } = deps;
  const token = apiTokenOf(request);
  if (token !== null) {
    const principal = secrets.session(token);
    if (principal === null) throw apiError('BAD_TOKEN');
    return { principal, secret: token };
  }
  const secret = cookieOf(request.headers.cookie, cookieScopeOf(deps).cookie) ?? '';
  const session = secrets.details(secret);
  if (session === null || !isProven(secrets, request, secret)) throw apiError(noSession(deps));
  const { principal, how } = session;
  if (how === 'proxy' && !isSamePerson(principal.person, proxyPerson(deps, request))) {
    // The authenticating proxy reports a different user or groups, so end the session. The next visit opens a new one.
    secrets.end(secret);
    throw apiError(noSession(deps));
  }
  return { principal, secret };
}

function isProven(secrets: SignInSecrets, request: FastifyRequest, secret: string): boolean {
  const { proof } = request.routeOptions.config;
  if (proof === 'cookie') return true;
  const key = request.headers[KEY_HEADER];
  if (secrets.hasKey(secret, typeof key === 'string' ? key : undefined)) return true;
  const { ticket } = request.query as { readonly ticket?: unknown };
  return proof === 'ticket' && typeof ticket === 'string' && secrets.useTicket(ticket, secret);
}
