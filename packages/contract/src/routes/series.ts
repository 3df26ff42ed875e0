import { growthView, seriesPage, seriesQuery } from '../ensemble/series.ts';
import type { RouteTable } from './route.ts';

/** Metrics of the members over time. */
export const seriesRoutes = {
  'GET /api/series': { right: 'view', query: seriesQuery, response: seriesPage },
  'GET /api/series/growth': { right: 'view', response: growthView },
} satisfies RouteTable;
