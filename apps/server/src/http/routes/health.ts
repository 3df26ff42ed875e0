import type { HealthEngine } from '../../health/engine/engine.ts';
import { explainLines } from '../../health/explain-lines.ts';
import type { MaintenanceStore } from '../../health/maintenance/maintenance-store.ts';
import { membershipContextOf } from '../../health/membership/membership-context.ts';
import { planMembership } from '../../health/membership/plan.ts';
import { concludeCheckUp } from '../../health/report/check-up.ts';
import { reportOf } from '../../health/report/report.ts';
import { authorOf } from './author-of.ts';
import { implementRoutes, type Routes } from './implement.ts';
import { sendReport } from './send-report.ts';

interface HealthRouteDeps {
  readonly health: HealthEngine;
  readonly maintenance: MaintenanceStore;
  readonly connection: () => string;
}

export const healthRoutes = ({ health, maintenance, connection }: HealthRouteDeps): Routes =>
  implementRoutes('health', {
    'GET /api/health': () => health.watch(),
    'GET /api/health/report': async ({ query: { format, language = 'en' } }, reply) => {
      const view = health.isCheckUp ? concludeCheckUp(health) : await health.report();
      return sendReport(reply, reportOf(view, connection(), language), format, language);
    },
    'GET /api/health/membership': ({ query: { id, at = null, replaces } }) => {
      health.watch();
      const goal = { server: Number(id), leaves: at === null || replaces !== undefined, joinsAt: at };
      return planMembership(goal, membershipContextOf(health));
    },
    'POST /api/health/check': () => health.checkNow(),
    'POST /api/health/explain': ({ body }) => explainLines(body.text),
    'POST /api/health/mute': (request) => health.mute(request.body, authorOf(request)),
    'POST /api/health/unmute': (request) => health.unmute(request.body, authorOf(request)),
    'GET /api/maintenance': () => maintenance.list(),
    'POST /api/maintenance/start': (request) =>
      maintenance.start(request.body, authorOf(request)).finally(() => health.refresh()),
    'POST /api/maintenance/end': (request) =>
      maintenance.end(request.body, authorOf(request)).finally(() => health.refresh()),
  });
