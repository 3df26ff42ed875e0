import type { FastifyPluginAsyncTypebox } from '@fastify/type-provider-typebox';
import { authBody, identityView, nodeQuery, quotaBody, quotaView } from '@vivarium/contract';
import { refuse } from '../../base/faults.ts';
import { PATIENT_TIMEOUT_MS } from '../../base/timeouts.ts';
import type { Deps } from '../../main/deps.ts';
import { authorOf } from './author-of.ts';

/** Routes /api/quota and /api/identity: limits of a subtree, and the dashboard's identity. */
export const accessRoutes =
  (deps: Deps): FastifyPluginAsyncTypebox =>
  async (app) => {
    app.get(
      '/quota',
      { config: { right: 'view' }, schema: { querystring: nodeQuery, response: { 200: quotaView } } },
      (request) => deps.quotas.read(request.query.path),
    );
    app.post(
      '/quota',
      { config: { right: 'maintain' }, schema: { body: quotaBody, response: { 200: quotaView } } },
      (request) => deps.quotas.write(request.body, authorOf(request)),
    );
    app.get('/identity', { config: { right: 'view' }, schema: { response: { 200: identityView } } }, () =>
      deps.identity.read(),
    );
    app.post(
      '/identity',
      {
        config: { right: 'edit' },
        handlerTimeout: PATIENT_TIMEOUT_MS,
        schema: { body: authBody, response: { 200: identityView } },
      },
      (request) => {
        // Refuse on a team server. All users share one ZooKeeper session, so everyone would gain the identity's access.
        if (deps.team !== null) throw refuse('IDENTITY_SHARED');
        return deps.identity.add(request.body, authorOf(request));
      },
    );
  };
