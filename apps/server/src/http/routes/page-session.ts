import type { FastifyPluginAsyncTypebox } from '@fastify/type-provider-typebox';
import { leaveResult, ticketResult } from '@vivarium/contract';
import Type from 'typebox';
import { refuse } from '../../base/faults.ts';
import type { ServerDeps } from '../../main/deps.ts';
import { endedCookie, placeOf } from '../session/cookie.ts';
import { leave } from '../session/leave.ts';
import { recordSignIn } from '../session/sign-in-log.ts';
import { ENTERED_SCRIPT, enter } from '../sign-in/entered.ts';
import { rememberProvider } from '../sign-in/return-cookie.ts';

const HEALTHY = Type.Object({ status: Type.Literal('ok') });

/** Routes /enter, /api/ticket, /api/leave and /healthz: signing in and out. */
export const pageSessionRoutes =
  (deps: ServerDeps): FastifyPluginAsyncTypebox =>
  async (app) => {
    app.get(
      '/healthz',
      { config: { right: 'open', isForProbes: true }, schema: { response: { 200: HEALTHY } } },
      async (_request, reply) => reply.header('cache-control', 'no-store').send({ status: 'ok' }),
    );
    app.get(
      '/enter',
      {
        config: { right: 'open' },
        schema: { querystring: Type.Object({ token: Type.String({ maxLength: 128 }) }) },
      },
      async (request, reply) => {
        const { token } = request.query;
        // Browsers send this header, programs do not.
        const visitor = request.headers['sec-fetch-dest'] === undefined ? 'program' : 'browser';
        const entry = deps.secrets.redeem(token, visitor);
        if (entry === null) {
          if (deps.secrets.isSpent(token)) deps.printNewUrl();
          throw refuse('NO_SESSION');
        }
        if (deps.login !== null) {
          const who = deps.secrets.session(entry.secret)?.who ?? '';
          await recordSignIn(deps, request, { op: 'sign-in', who, about: 'address', outcome: 'ok' });
        }
        return enter(deps, reply, entry);
      },
    );
    app.get('/entered.js', { config: { right: 'open' } }, async (_request, reply) =>
      reply.header('cache-control', 'no-store').type('text/javascript; charset=utf-8').send(ENTERED_SCRIPT),
    );
    app.post(
      '/api/leave',
      { config: { right: 'view' }, schema: { response: { 200: leaveResult } } },
      async (request, reply) => {
        const place = placeOf(deps);
        const next = await leave(deps, request);
        return reply
          .header('set-cookie', endedCookie(place))
          .header('set-cookie', rememberProvider(place, false))
          .header('cache-control', 'no-store')
          .send(next === null ? {} : { next });
      },
    );
    app.post(
      '/api/ticket',
      { config: { right: 'view' }, schema: { response: { 200: ticketResult } } },
      async (request, reply) => {
        reply.header('cache-control', 'no-store');
        return { ticket: deps.secrets.newTicket(request.sessionSecret) };
      },
    );
  };
