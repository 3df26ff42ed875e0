import type { FastifyPluginAsyncTypebox } from '@fastify/type-provider-typebox';
import Type from 'typebox';
import { apiError } from '../../base/faults.ts';
import type { Principal } from '../../base/principal.ts';
import { cookieScopeOf, endedCookie } from '../session/cookie.ts';
import { type LeaveDeps, signOutUser } from '../session/leave.ts';
import { recordSignIn } from '../session/sign-in-log.ts';
import { ENTERED_SCRIPT, enter } from '../sign-in/entered.ts';
import { rememberProvider } from '../sign-in/return-cookie.ts';
import { implementRoutes, type Routes } from './implement.ts';

interface PageSessionRouteDeps extends LeaveDeps {
  /** Prints a new sign-in URL for the operator, after somebody tried an already used one. */
  readonly printNewUrl: () => void;
}

/** Signing in with a printed URL, signing out, tickets and the health probe. */
export const pageSessionRoutes =
  (
    deps: PageSessionRouteDeps,
    onlyOne: (principal: Principal) => string | null = () => null,
  ): FastifyPluginAsyncTypebox =>
  async (app) => {
    const config = { right: 'open' } as const;
    const querystring = Type.Object({ token: Type.String({ maxLength: 128 }) });
    app.get('/enter', { config, schema: { querystring } }, async (request, reply) => {
      const { token } = request.query;
      // Browsers send this header, programs do not.
      const visitor = request.headers['sec-fetch-dest'] === undefined ? 'program' : 'browser';
      const entry = deps.secrets.redeem(token, visitor);
      if (entry === null) {
        if (deps.secrets.isSpent(token)) deps.printNewUrl();
        throw apiError('NO_SESSION');
      }
      const principal = deps.secrets.session(entry.secret);
      if (deps.login !== null) {
        const who = principal?.who ?? '';
        await recordSignIn(deps, request, { op: 'sign-in', who, about: 'address', outcome: 'ok' });
      }
      // Spare the browser the redirect from `/`.
      const only = visitor === 'browser' && principal !== null ? onlyOne(principal) : null;
      return enter(deps, reply, entry, only === null ? '/' : `/c/${encodeURIComponent(only)}`);
    });
    app.get('/entered.js', { config }, async (_request, reply) =>
      reply.header('cache-control', 'no-store').type('text/javascript; charset=utf-8').send(ENTERED_SCRIPT),
    );
    await app.register(apiRoutes(deps));
  };

const apiRoutes = (deps: LeaveDeps): Routes =>
  implementRoutes('pageSession', {
    'GET /healthz': (_request, reply) => {
      reply.header('cache-control', 'no-store');
      return { status: 'ok' };
    },
    'POST /api/leave': async (request, reply) => {
      const scope = cookieScopeOf(deps);
      const next = await signOutUser(deps, request);
      reply.header('set-cookie', endedCookie(scope)).header('set-cookie', rememberProvider(scope, false));
      reply.header('cache-control', 'no-store');
      return next === null ? {} : { next };
    },
    'POST /api/ticket': ({ sessionSecret }, reply) => {
      reply.header('cache-control', 'no-store');
      return { ticket: deps.secrets.newTicket(sessionSecret) };
    },
  });
