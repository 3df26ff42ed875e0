import { apiError } from '../../base/faults.ts';
import type { Alerts } from '../../health/alerts/alert-service.ts';
import { implementRoutes, type Routes } from './implement.ts';

export const alertsRoutes = ({ alerts }: { readonly alerts: Alerts }): Routes =>
  implementRoutes('alerts', {
    'GET /api/alerts': () => alerts.view(),
    'POST /api/alerts/test': async ({ body }) => {
      const reason = await alerts.test(body.to);
      if (reason === undefined) throw apiError('NOT_FOUND');
      return { reason };
    },
  });
