import type { FastifyPluginAsyncTypebox } from '@fastify/type-provider-typebox';
import { connectionView, historyQuery, nodeHistory, txnsPage, txnsQuery } from '@vivarium/contract';
import { isHidden, maskedHistory } from '../../auth/access/masks.ts';
import type { Deps } from '../../main/deps.ts';
import { authorOf } from './author-of.ts';

/** Routes /api/connections, /api/txns and /api/history: the dashboard's data sources and the data they collected. */
export const observationRoutes =
  (deps: Deps): FastifyPluginAsyncTypebox =>
  async (app) => {
    const { observation } = deps;
    app.get(
      '/connections',
      { config: { right: 'view' }, schema: { response: { 200: connectionView } } },
      () => deps.status.connection(),
    );
    app.get(
      '/txns',
      { config: { right: 'view' }, schema: { querystring: txnsQuery, response: { 200: txnsPage } } },
      (request) => observation.txns(request.query),
    );
    app.get(
      '/history',
      { config: { right: 'view' }, schema: { querystring: historyQuery, response: { 200: nodeHistory } } },
      async (request) => {
        const { path, reveal } = request.query;
        const isMasked = await isHidden(deps, path, authorOf(request), reveal === 'true');
        const history = await observation.history(path);
        return isMasked ? maskedHistory(history) : history;
      },
    );
  };
