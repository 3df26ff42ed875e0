import type { FastifyPluginAsyncTypebox } from '@fastify/type-provider-typebox';
import { growthView, seriesPage, seriesQuery } from '@vivarium/contract';
import type { Deps } from '../../main/deps.ts';

/** Routes /api/series: metrics of the members over time. */
export const seriesRoutes =
  ({ series }: Deps): FastifyPluginAsyncTypebox =>
  async (app) => {
    app.get(
      '/',
      { config: { right: 'view' }, schema: { querystring: seriesQuery, response: { 200: seriesPage } } },
      ({ query: { from, to, points } }) =>
        series.read({
          from: Number(from),
          to: Number(to),
          ...(points === undefined ? {} : { points: Number(points) }),
        }),
    );
    app.get('/growth', { config: { right: 'view' }, schema: { response: { 200: growthView } } }, () =>
      series.growth(),
    );
  };
