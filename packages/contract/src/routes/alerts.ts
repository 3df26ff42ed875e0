import { alertsView, alertTestBody, alertTestResult } from '../health/alerts.ts';
import type { RouteTable } from './route.ts';

/** The alert rules with their state, and a test message to a destination from the configuration file. */
export const alertsRoutes = {
  'GET /api/alerts': { right: 'view', response: alertsView },
  'POST /api/alerts/test': { right: 'operate', body: alertTestBody, response: alertTestResult },
} satisfies RouteTable;
