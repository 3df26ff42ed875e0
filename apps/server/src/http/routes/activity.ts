import type { FastifyPluginAsyncTypebox } from '@fastify/type-provider-typebox';
import {
  activityPage,
  activityQuery,
  activityWrites,
  aliasBody,
  aliasResult,
  foldGroups,
  foldQuery,
  writesQuery,
} from '@vivarium/contract';
import type { Deps } from '../../main/deps.ts';

/** Routes /api/activity: what happened, and who did it. */
export const activityRoutes =
  ({ activity, aliases }: Deps): FastifyPluginAsyncTypebox =>
  async (app) => {
    const config = { right: 'view' } as const;
    app.get(
      '/',
      { config, schema: { querystring: activityQuery, response: { 200: activityPage } } },
      (request) => activity.page(request.query),
    );
    app.get(
      '/fold',
      { config, schema: { querystring: foldQuery, response: { 200: foldGroups } } },
      (request) => activity.groups(request.query),
    );
    app.get(
      '/writes',
      { config, schema: { querystring: writesQuery, response: { 200: activityWrites } } },
      (request) => activity.writes(request.query),
    );
    // Converts a session id, in the format of client logs, to the alias that the dashboard shows in its place. The
    // route is a POST to keep the id out of URLs.
    app.post(
      '/alias',
      { config, schema: { body: aliasBody, response: { 200: aliasResult } } },
      (request) => ({
        alias: aliases.of(BigInt(request.body.id)),
      }),
    );
  };
