import { randomBytes } from 'node:crypto';
import { dashboardFamilies, type MetricsDeps, processFamilies } from '../metrics/own-families.ts';
import { prometheusText } from '../metrics/prometheus.ts';
import { openApi } from '../openapi.ts';
import { contentPolicy } from '../session/policy.ts';
import { type ApiDocument, apiDocsPage } from './api-docs-page.ts';
import { implementRoutes, type Routes } from './implement.ts';

export const aboutRoutes = (deps: MetricsDeps): Routes =>
  implementRoutes('about', {
    'GET /api/openapi.json': async (_request, reply) =>
      reply.type('application/json; charset=utf-8').send(JSON.stringify(openApi())),
    'GET /api/docs': async (_request, reply) => {
      const nonce = randomBytes(16).toString('base64');
      return reply
        .header('content-security-policy', contentPolicy(nonce))
        .type('text/html; charset=utf-8')
        .send(apiDocsPage(openApi() as ApiDocument, nonce));
    },
    'GET /metrics': async (_request, reply) =>
      reply
        .header('cache-control', 'no-store')
        .type('text/plain; version=0.0.4; charset=utf-8')
        .send(prometheusText([...processFamilies(deps.eventLoopDelay), ...dashboardFamilies(deps)])),
  });
