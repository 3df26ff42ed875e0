import type { FastifyPluginAsyncTypebox } from '@fastify/type-provider-typebox';
import { type Me, me } from '@vivarium/contract';
import { isApiToken } from '../../auth/secrets.ts';
import { refuse } from '../../base/faults.ts';
import type { Principal } from '../../base/principal.ts';
import type { ServerDeps } from '../../main/deps.ts';
import { noSession } from '../session/no-session.ts';

/** Route /api/server/me: who is signed in, and until when. */
export const meRoutes =
  (deps: ServerDeps): FastifyPluginAsyncTypebox =>
  async (app) => {
    app.get('/me', { config: { right: 'view' }, schema: { response: { 200: me } } }, async (request) => {
      const { principal, sessionSecret: secret } = request;
      const token = isApiToken(secret) ? deps.login?.tokens.find(secret) : null;
      if (token != null) {
        const { since, until } = token;
        return { ...personOf(principal), how: 'token' as const, since, until };
      }
      const session = deps.secrets.details(secret);
      if (session === null) throw refuse(noSession(deps));
      return {
        ...personOf(principal),
        how: session.how,
        since: new Date(session.sinceMs).toISOString(),
        until: new Date(session.untilMs).toISOString(),
      };
    });
  };

const personOf = ({ person }: Principal): Pick<Me, 'id' | 'name' | 'groups'> => ({
  id: person?.id ?? null,
  name: person?.name ?? null,
  groups: [...(person?.groups ?? [])],
});
