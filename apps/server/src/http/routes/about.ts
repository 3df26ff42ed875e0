import { randomBytes } from 'node:crypto';
import type { FastifyPluginAsyncTypebox } from '@fastify/type-provider-typebox';
import type { Deps } from '../../main/deps.ts';
import { dashboardFamilies, processFamilies } from '../metrics/own-families.ts';
import { prometheusText } from '../metrics/prometheus.ts';
import { type DeclaredRoute, openApi } from '../openapi.ts';
import { contentPolicy } from '../session/policy.ts';
import { type ApiDocument, apiDocsPage } from './api-docs-page.ts';

/** Routes /api/openapi.json, /api/docs and /metrics: information about the server for other programs. */
export const aboutRoutes =
  (deps: Deps, routes: readonly DeclaredRoute[]): FastifyPluginAsyncTypebox =>
  async (app) => {
    // People open these routes directly in a browser, so the session cookie alone is accepted. /metrics exposes member
    // names, but no znodes and no data.
    const config = { right: 'view', proof: 'cookie' } as const;
    const document = (): object => openApi([...deps.serverRoutes, ...routes]);
    const asJson = { config: { ...config, gives: 'application/json' } };
    app.get('/api/openapi.json', asJson, async (_request, reply) =>
      reply.type('application/json; charset=utf-8').send(JSON.stringify(document())),
    );
    app.get('/api/docs', { config: { ...config, gives: 'text/html' } }, async (_request, reply) => {
      const nonce = randomBytes(16).toString('base64');
      return reply
        .header('content-security-policy', contentPolicy(nonce))
        .type('text/html; charset=utf-8')
        .send(apiDocsPage(document() as ApiDocument, nonce));
    });
    app.get('/metrics', { config: { ...config, gives: 'text/plain' } }, async (_request, reply) => {
      const families = [...processFamilies(), ...dashboardFamilies(deps)];
      return reply
        .header('cache-control', 'no-store')
        .type('text/plain; version=0.0.4; charset=utf-8')
        .send(prometheusText(families));
    });
  };
