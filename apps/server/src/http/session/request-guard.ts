import type { Right } from '@vivarium/contract';
import type { FastifyInstance, FastifyRequest } from 'fastify';
import { checkedHost, originRefusal, ownOrigin } from '../../auth/public-address.ts';
import { apiError, noRight } from '../../base/faults.ts';
import { type EnsembleAuthorizer, isWrite, type Principal } from '../../base/principal.ts';
import { ambiguousRequests } from '../dispatcher/ambiguous-requests.ts';
import { apiTokenOf, type CallerDeps, callerOf } from './caller.ts';
import { contentPolicy, HEADERS } from './policy.ts';
import { RateLimit } from './rate-limit.ts';

declare module 'fastify' {
  interface FastifyContextConfig {
    /** Right that the route needs; `open` for routes that work without a session. */
    right?: Right | 'open';
    /**
     * Extra proof, besides the cookie, that a request comes from the signed-in page.
     * - Default: the secret in the `KEY_HEADER` header.
     * - `cookie`: no extra proof. For resources that a browser loads by itself and that contain no ensemble data.
     * - `ticket`: a one-time ticket. For links.
     */
    proof?: 'cookie' | 'ticket';
    /** Marks a health-probe route, which accepts any Host header. */
    isForProbes?: boolean;
    /** See `Route.mayWrite`. */
    mayWrite?: boolean;
  }
  interface FastifyRequest {
    /** Secret of the request's session; empty on open routes. */
    sessionSecret: string;
    /** The user or program that sent the request. */
    principal: Principal;
  }
}

export interface RequestGuardDeps extends CallerDeps {
  /** Checks a right on the request's ensemble, or on the server itself if the request names none. */
  readonly may: EnsembleAuthorizer;
  readonly wallMs: () => number;
}

const NOBODY: Principal = { who: 'nobody', rights: [] };

/** Rate limits: all requests per session, writes per session, and sign-in attempts at /enter per IP address. */
const API_RATE = { burst: 2_000, perSecond: 200 };
const WRITE_RATE = { burst: 400, perSecond: 50 };
const ENTRY_RATE = { burst: 30, perSecond: 1 };

/**
 * Installs the checks that each request must pass, in this order:
 * 1. The Host header matches exactly. Other names that resolve to loopback are refused.
 * 2. For writes and WebSockets, the Origin header matches exactly.
 * 3. The session cookie and the session's header secret are valid.
 * 4. A write names its ensemble, if the server has several.
 * 5. The caller has the right that the route needs. Every route must declare that right.
 * 6. The caller is within the rate limit.
 *
 * Programs may send an API token instead of a session cookie. Such requests need no Origin header.
 */
export function installGuard(app: FastifyInstance, deps: RequestGuardDeps): void {
  app.decorateRequest('sessionSecret', '');
  app.decorateRequest('principal', null as unknown as Principal);
  app.addHook('onRoute', (route) => {
    if (route.config?.right === undefined) throw new Error(`route ${route.url} names no right`);
  });
  endRefusedHandshakes(app);
  const api = new RateLimit(API_RATE, deps.wallMs);
  const writes = new RateLimit(WRITE_RATE, deps.wallMs);
  const entries = new RateLimit(ENTRY_RATE, deps.wallMs);
  app.addHook('onRequest', async (request, reply) => {
    request.principal = NOBODY;
    reply.headers(HEADERS).header('content-security-policy', contentPolicy(null));
    // Skip the checks for health probes, whose Host header is the address of a container or pod.
    if (request.routeOptions.config.isForProbes === true) return;
    const host = checkedHost(deps, request.headers);
    // API tokens need no Origin check: browsers never send them automatically, so CSRF is impossible.
    if (apiTokenOf(request) === null && !isOwnOrigin(request, ownOrigin(deps, host)))
      throw originRefusal(deps, host, request.headers);
    const { right } = request.routeOptions.config;
    if (right === 'open') {
      if (request.routeOptions.url === '/enter' && !entries.take(request.ip)) throw apiError('SLOW_DOWN');
      return;
    }
    const { secret, principal } = callerOf(deps, request);
    request.principal = principal;
    if (ambiguousRequests.has(request.raw) && changesSomething(request)) throw apiError('ENSEMBLE_NEEDED');
    if (right !== undefined && !deps.may(principal, right)) throw noRight(right);
    if (!api.take(secret) || (isWrite(right) && !writes.take(secret))) throw apiError('SLOW_DOWN');
    request.sessionSecret = secret;
  });
}

/** Searches, previews and exports are POST requests too, but they only read. */
function changesSomething({ method, routeOptions: { config } }: FastifyRequest): boolean {
  const { right, mayWrite = false } = config;
  return method === 'POST' && (mayWrite || isWrite(right) || right === 'backup');
}

/**
 * Closes the sockets of refused WebSocket handshakes. Fastify does not manage these sockets, so they would stay open
 * after the server stops.
 */
function endRefusedHandshakes(app: FastifyInstance): void {
  app.addHook('onResponse', async (request, reply) => {
    if (request.headers.upgrade !== undefined && reply.statusCode >= 400) request.raw.socket.destroySoon();
  });
}

function isOwnOrigin(request: FastifyRequest, own: string): boolean {
  const { origin, upgrade } = request.headers;
  const site = request.headers['sec-fetch-site'];
  const isRead = (request.method === 'GET' || request.method === 'HEAD') && upgrade === undefined;
  if (origin !== undefined) return origin === own;
  if (!isRead) return false;
  // A link from another site may open a page but not read the API.
  return !request.url.startsWith('/api/') || site === undefined || site === 'same-origin' || site === 'none';
}
