import type { FastifyPluginAsyncTypebox } from '@fastify/type-provider-typebox';
import { alertsView, alertTestBody, alertTestResult } from '@vivarium/contract';
import { refuse } from '../../base/faults.ts';
import { deliveryOutcome } from '../../health/alerts/delivery-outcome.ts';
import type { Deps } from '../../main/deps.ts';

/**
 * Routes under /api/alerts. They list the alert rules with their state, and send a test message to a destination from
 * the configuration file.
 */
export const alertsRoutes =
  ({ alerts }: Deps): FastifyPluginAsyncTypebox =>
  async (app) => {
    app.get('/', { config: { right: 'view' }, schema: { response: { 200: alertsView } } }, async () =>
      alerts.view(),
    );
    app.post(
      '/test',
      { config: { right: 'operate' }, schema: { body: alertTestBody, response: { 200: alertTestResult } } },
      async (request) => {
        const reason = await alerts.test(request.body.to);
        if (reason === undefined) throw refuse('NOT_FOUND');
        return deliveryOutcome(reason);
      },
    );
  };
