import type { HealthEngine } from '../../health/engine/engine.ts';
import { explainLines } from '../../health/explain-lines.ts';
import { printReport } from '../../health/report/print-report.ts';
import { reportOf } from '../../health/report/report.ts';
import { authorOf } from './author-of.ts';
import { implement, type Routes } from './implement.ts';

interface HealthRouteDeps {
  readonly health: HealthEngine;
  readonly connection: string;
}

export const healthRoutes = ({ health, connection }: HealthRouteDeps): Routes =>
  implement('health', {
    'GET /api/health': () => health.watch(),
    'GET /api/health/report': ({ query: { format = 'json', language = 'en' } }, reply) => {
      const report = reportOf(health.view, connection, language);
      return format === 'json'
        ? reply.type('application/json; charset=utf-8').send(JSON.stringify(report, null, 2))
        : reply.type('text/markdown; charset=utf-8').send(printReport(report, format, language));
    },
    'POST /api/health/check': () => health.checkNow(),
    'POST /api/health/explain': ({ body }) => explainLines(body.text),
    'POST /api/health/mute': (request) => health.mute(request.body, authorOf(request)),
    'POST /api/health/unmute': (request) => health.unmute(request.body.id, authorOf(request)),
  });
