import websocket from '@fastify/websocket';
import { ZooKeeperError } from '@vivarium/client';
import { MESSAGE_BYTES_MAX } from '@vivarium/contract';
import type { FastifyError, FastifyInstance, FastifyPluginAsync, FastifyRequest } from 'fastify';
import { withoutMaskedNode } from '../auth/access/masks.ts';
import { asFaultError, FaultError, refuse } from '../base/faults.ts';
import { HANDLER_TIMEOUT_MS } from '../base/timeouts.ts';
import type { Deps, HomeDeps, ServerDeps } from '../main/deps.ts';
import { hideIds } from '../tree/hide-ids.ts';
import { limitAnswers } from './answer-limit.ts';
import { cutOffSilentPages } from './cut-off.ts';
import { explainRefusal } from './explain-refusal.ts';
import { aboutRoutes } from './routes/about.ts';
import { accessRoutes } from './routes/access.ts';
import { activityRoutes } from './routes/activity.ts';
import { alertsRoutes } from './routes/alerts.ts';
import { applicationRoutes } from './routes/applications.ts';
import { auditRoutes } from './routes/audit.ts';
import { bulkRoutes } from './routes/bulk.ts';
import { connectionRoutes } from './routes/connections.ts';
import { demoRoutes } from './routes/demo.ts';
import { ensembleRoutes } from './routes/ensemble.ts';
import { ensemblesRoutes, onlyEnsemble } from './routes/ensembles.ts';
import { guardRoutes } from './routes/guard.ts';
import { historyRoutes } from './routes/history.ts';
import { identityRoutes } from './routes/identity.ts';
import { jobRoutes } from './routes/jobs.ts';
import { meRoutes } from './routes/me.ts';
import { pageRoutes } from './routes/page.ts';
import { pageSessionRoutes } from './routes/page-session.ts';
import { pastRoutes } from './routes/past.ts';
import { quotaRoutes } from './routes/quota.ts';
import { recipeRoutes } from './routes/recipes.ts';
import { seriesRoutes } from './routes/series.ts';
import { sessionRoutes } from './routes/sessions.ts';
import { shellRoutes } from './routes/shell.ts';
import { streamRoutes } from './routes/stream.ts';
import { transferRoutes } from './routes/transfer.ts';
import { treeRoutes } from './routes/tree.ts';
import { undoRoutes } from './routes/undo.ts';
import { isVisit } from './session/refusal-page.ts';
import { refuseVisit } from './session/refuse-visit.ts';
import { installGuard } from './session/request-guard.ts';
import { signInRoutes } from './sign-in/sign-in-routes.ts';

/** The routes that belong to no ensemble, as a Fastify plugin: pages, and signing in and out. */
export const home =
  (deps: HomeDeps): FastifyPluginAsync =>
  async (app) => {
    limitAnswers(app, HANDLER_TIMEOUT_MS);
    prepare(app, deps);
    await app.register(pageSessionRoutes(deps));
    await app.register(ensemblesRoutes(deps));
    await app.register(pageRoutes(deps, (principal) => onlyEnsemble(deps, principal)));
    await app.register(meRoutes(deps));
    await app.register(accessRoutes(deps));
    if (deps.login !== null) await app.register(signInRoutes(deps, deps.login));
  };

/** Installs the error handlers, access checks and cache headers that apply to all requests. */
function prepare(app: FastifyInstance, deps: ServerDeps, ensemble: string | null = null): void {
  app.setErrorHandler((error: FastifyError, request, reply) => {
    const known = ofFastify(error) ?? asFaultError(error);
    if (known.fault.code === 'INTERNAL') deps.log(`request failed: ${error.stack ?? error.message}`);
    if (REFUSALS.includes(known.status)) logRefusal(deps, request, known);
    if (isVisit(request)) return refuseVisit(deps, request, reply, known);
    const fault = explainRefusal(deps, ensemble, request, known.fault);
    return reply.code(known.status).header('cache-control', 'no-store').send(fault);
  });
  app.setNotFoundHandler(() => {
    throw refuse('NOT_FOUND');
  });
  installGuard(app, deps);
  app.addHook('onSend', async (request, reply) => {
    if (request.url.startsWith('/api/')) reply.header('cache-control', 'no-store');
  });
}

/** HTTP statuses of requests refused by authentication, access or rate checks. These are logged for operators. */
const REFUSALS: readonly number[] = [401, 403, 421, 429];

function logRefusal(
  deps: ServerDeps,
  request: FastifyRequest,
  { status, fault: { code } }: FaultError,
): void {
  const { method, ip, principal } = request;
  // Do not log the query string, which may contain tokens and znode paths.
  const path = request.url.split('?', 1)[0] ?? '';
  deps.logEvent('refused', { code, status, method, path, who: principal.person?.id ?? principal.who, ip });
}

/** The dashboard of one ensemble as a Fastify plugin. The server serves it over HTTP; tests use Fastify's `inject`. */
export const dashboard =
  (deps: Deps, answerLimitMs = HANDLER_TIMEOUT_MS): FastifyPluginAsync =>
  async (app) => {
    limitAnswers(app, answerLimitMs);
    deps.requests.watch(app);
    prepare(app, deps, deps.name);
    await app.register(websocket, {
      options: { maxPayload: MESSAGE_BYTES_MAX, perMessageDeflate: false },
    });
    cutOffSilentPages(app);
    const hide = hideIds(deps.aliases);
    app.addHook('preSerialization', async ({ principal }, _reply, payload) => {
      const shown = withoutMaskedNode(deps.rules(), payload);
      return deps.may(principal, 'operate') ? shown : JSON.parse(JSON.stringify(shown, hide));
    });
    await app.register(pageSessionRoutes(deps));
    await app.register(streamRoutes(deps));
    await app.register(treeRoutes(deps));
    await app.register(guardRoutes(deps));
    await app.register(undoRoutes(deps));
    await app.register(bulkRoutes(deps));
    await app.register(transferRoutes(deps));
    await app.register(sessionRoutes(deps));
    await app.register(quotaRoutes(deps));
    await app.register(identityRoutes(deps));
    await app.register(auditRoutes(deps));
    await app.register(jobRoutes(deps));
    await app.register(ensembleRoutes(deps));
    await app.register(demoRoutes(deps));
    await app.register(applicationRoutes(deps));
    await app.register(recipeRoutes(deps));
    await app.register(shellRoutes(deps));
    await app.register(historyRoutes(deps));
    await app.register(connectionRoutes(deps));
    await app.register(activityRoutes(deps));
    await app.register(pastRoutes(deps));
    await app.register(seriesRoutes(deps));
    await app.register(alertsRoutes(deps));
    await app.register(aboutRoutes(deps));
    await app.register(pageRoutes(deps));
  };

/** Converts Fastify's own errors (invalid input, body too large, wrong content type) to a `FaultError`. */
function ofFastify(error: FastifyError | ZooKeeperError | FaultError): FaultError | null {
  if (error instanceof FaultError || error instanceof ZooKeeperError) return null;
  if (error.code === 'FST_ERR_CTP_BODY_TOO_LARGE') return refuse('TOO_LARGE');
  if (error.validation !== undefined) return refuse('BAD_REQUEST');
  if (error.code?.startsWith('FST_ERR_CTP') === true) return refuse('BAD_REQUEST');
  return error.statusCode !== undefined && error.statusCode < 500 ? refuse('BAD_REQUEST') : null;
}
