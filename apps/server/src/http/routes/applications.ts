import type { FastifyPluginAsyncTypebox } from '@fastify/type-provider-typebox';
import { applicationList, presentOrPast } from '@vivarium/contract';
import type { Deps } from '../../main/deps.ts';
import { readersIn } from './readers-in.ts';

/** Route /api/applications: the applications that use the ensemble, recognized by the layout of their znodes. */
export const applicationRoutes =
  (deps: Deps): FastifyPluginAsyncTypebox =>
  async (app) => {
    const readersAt = readersIn(deps);
    app.get(
      '',
      {
        config: { right: 'view' },
        schema: { querystring: presentOrPast, response: { 200: applicationList } },
      },
      async ({ query }) => (await readersAt(query.at)).applications.list(),
    );
  };
