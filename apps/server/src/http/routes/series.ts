import type { Series } from '../../history/series/open-series.ts';
import { implementRoutes, type Routes } from './implement.ts';

export const seriesRoutes = ({ series }: { readonly series: Series }): Routes =>
  implementRoutes('series', {
    'GET /api/series': ({ query: { from, to, points } }) =>
      series.readWithStates({
        from: Number(from),
        to: Number(to),
        ...(points === undefined ? {} : { points: Number(points) }),
      }),
    'GET /api/series/growth': () => series.growth(),
  });
