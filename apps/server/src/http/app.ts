import websocket from '@fastify/websocket';
import { MESSAGE_BYTES_MAX } from '@vivarium/contract';
import type { FastifyError, FastifyInstance, FastifyPluginAsync, FastifyRequest } from 'fastify';
import { type HashDeps, withShownAcl } from '../auth/access/acl-hashes.ts';
import type { PeopleStore } from '../auth/access/people.ts';
import type { TeamLogin } from '../auth/login/team-login.ts';
import { asFaultError, type FaultError } from '../base/faults.ts';
import type { EventLogger } from '../base/log-event.ts';
import type { Principal } from '../base/principal.ts';
import { HANDLER_TIMEOUT_MS, SHELL_TIMEOUT_MS } from '../base/timeouts.ts';
import type { SessionAliases } from '../storage/session-aliases.ts';
import { hideIds } from '../tree/hide-ids.ts';
import { permitMoments } from '../writes/jobs/job-moment.ts';
import { limitAnswers } from './answer-limit.ts';
import { cutOffSilentPages } from './cut-off.ts';
import { explainRefusal } from './explain-refusal.ts';
import { ofFastify } from './fastify-fault.ts';
import type { RequestMeter } from './metrics/request-meter.ts';
import { aboutRoutes } from './routes/about.ts';
import { accessRoutes } from './routes/access.ts';
import { activityRoutes } from './routes/activity.ts';
import { alertsRoutes } from './routes/alerts.ts';
import { applicationReadingRoutes, applicationRoutes } from './routes/applications.ts';
import { auditRoutes } from './routes/audit.ts';
import { backupRoutes } from './routes/backups.ts';
import { bulkReadingRoutes, bulkRoutes } from './routes/bulk.ts';
import { changeRoutes } from './routes/changes.ts';
import { childrenReadingRoutes, childrenRoutes } from './routes/children.ts';
import { connectionRoutes } from './routes/connections.ts';
import { demoRoutes } from './routes/demo.ts';
import { ensembleRoutes } from './routes/ensemble.ts';
import { ensemblesRoutes, onlyEnsemble } from './routes/ensembles.ts';
import { filesRoutes } from './routes/files.ts';
import { guardRoutes } from './routes/guard.ts';
import { healthRoutes } from './routes/health.ts';
import { historyRoutes } from './routes/history.ts';
import { identityRoutes } from './routes/identity.ts';
import { jobReadingRoutes, jobRoutes } from './routes/jobs.ts';
import { lockRoutes } from './routes/locks.ts';
import { meRoutes } from './routes/me.ts';
import { pageRoutes } from './routes/page.ts';
import { pageSessionRoutes } from './routes/page-session.ts';
import { pastReadingRoutes, pastRoutes } from './routes/past.ts';
import { quotaRoutes } from './routes/quota.ts';
import { recipeRoutes } from './routes/recipes.ts';
import { seriesRoutes } from './routes/series.ts';
import { sessionRoutes } from './routes/sessions.ts';
import { shellRoutes } from './routes/shell.ts';
import { statusRoutes } from './routes/status.ts';
import { jobStreamRoutes, streamRoutes } from './routes/stream.ts';
import { transferReadingRoutes, transferRoutes } from './routes/transfer.ts';
import { treeReadingRoutes, treeRoutes } from './routes/tree.ts';
import { undoRoutes } from './routes/undo.ts';
import { isVisit } from './session/refusal-page.ts';
import { refuseVisit } from './session/refuse-visit.ts';
import { installGuard, type RequestGuardDeps } from './session/request-guard.ts';
import { signInRoutes } from './sign-in/sign-in-routes.ts';
import { unknownRoute } from './unknown-route.ts';

const SERVER_ROUTES = [ensemblesRoutes, meRoutes, accessRoutes];
const ENSEMBLE_ROUTES = [
  pageSessionRoutes,
  streamRoutes,
  treeRoutes,
  guardRoutes,
  undoRoutes,
  bulkRoutes,
  childrenRoutes,
  transferRoutes,
  sessionRoutes,
  quotaRoutes,
  identityRoutes,
  auditRoutes,
  jobRoutes,
  ensembleRoutes,
  statusRoutes,
  demoRoutes,
  applicationRoutes,
  recipeRoutes,
  lockRoutes,
  changeRoutes,
  shellRoutes,
  historyRoutes,
  connectionRoutes,
  activityRoutes,
  pastRoutes,
  seriesRoutes,
  alertsRoutes,
  healthRoutes,
  backupRoutes,
  filesRoutes,
  aboutRoutes,
  pageRoutes,
];

const FILES_ROUTES = [
  pageSessionRoutes,
  jobStreamRoutes,
  treeReadingRoutes,
  childrenReadingRoutes,
  bulkReadingRoutes,
  transferReadingRoutes,
  jobReadingRoutes,
  pastReadingRoutes,
  applicationReadingRoutes,
  recipeRoutes,
  historyRoutes,
  activityRoutes,
  filesRoutes,
];

/** Everything that at least one of these functions takes as its dependencies. */
type DepsOf<Routes> = [Routes] extends [(deps: infer Deps, ...rest: never[]) => unknown] ? Deps : never;

interface HookDeps extends RequestGuardDeps, HashDeps {
  readonly login: TeamLogin | null;
  readonly people: PeopleStore | null;
  readonly log: (text: string) => void;
  readonly logEvent: EventLogger;
}

type HomeDeps = HookDeps &
  DepsOf<(typeof SERVER_ROUTES)[number] | typeof pageSessionRoutes | typeof pageRoutes | typeof signInRoutes>;
type SourceDeps = HookDeps & { readonly name: string; readonly aliases: SessionAliases };
type FilesDeps = SourceDeps & DepsOf<(typeof FILES_ROUTES)[number]>;
type DashboardDeps = SourceDeps &
  DepsOf<(typeof ENSEMBLE_ROUTES)[number]> & { readonly requests: RequestMeter };

/** The routes that belong to no ensemble, as a Fastify plugin: pages, and signing in and out. */
export const home =
  (deps: HomeDeps): FastifyPluginAsync =>
  async (app) => {
    limitAnswers(app, HANDLER_TIMEOUT_MS);
    prepare(app, deps);
    // Opened files have a first page of their own.
    const onlyOne = (principal: Principal) =>
      deps.firstCopy === undefined ? onlyEnsemble(deps, principal) : null;
    await app.register(pageSessionRoutes(deps, onlyOne));
    for (const routes of SERVER_ROUTES) await app.register(routes(deps));
    await app.register(pageRoutes(deps, onlyOne));
    if (deps.login !== null) await app.register(signInRoutes(deps, deps.login));
  };

/** Installs the error handlers, access checks and cache headers that apply to all requests. */
function prepare(app: FastifyInstance, deps: HookDeps, ensemble: string | null = null): void {
  app.setErrorHandler((error: FastifyError, request, reply) => {
    const faultError = ofFastify(error, request) ?? asFaultError(error);
    if (faultError.fault.code === 'INTERNAL') deps.log(`request failed: ${error.stack ?? error.message}`);
    if (REFUSALS.includes(faultError.status)) logRefusal(deps, request, faultError);
    if (isVisit(request, faultError.fault)) return refuseVisit(deps, request, reply, faultError);
    const fault = explainRefusal(deps, ensemble, request, faultError.fault);
    const current = fault.current && withShownAcl(deps, request.principal, fault.current);
    return reply
      .code(faultError.status)
      .header('cache-control', 'no-store')
      .send({ ...fault, current });
  });
  app.setNotFoundHandler(({ url }) => {
    throw unknownRoute(url);
  });
  installGuard(app, deps);
  app.addHook('onSend', async (request, reply) => {
    if (request.url.startsWith('/api/')) reply.header('cache-control', 'no-store');
  });
}

/** HTTP statuses of requests refused by authentication, access or rate checks. These are logged for operators. */
const REFUSALS: readonly number[] = [401, 403, 421, 429];

function logRefusal(deps: HookDeps, request: FastifyRequest, { status, fault: { code } }: FaultError): void {
  const { method, ip, principal } = request;
  // Do not log the query string, which may contain tokens and znode paths.
  const path = request.url.split('?', 1)[0] ?? '';
  deps.logEvent('refused', { code, status, method, path, who: principal.person?.id ?? principal.who, ip });
}

/** The dashboard of one ensemble as a Fastify plugin. The server serves it over HTTP; tests use Fastify's `inject`. */
export const dashboard =
  (deps: DashboardDeps, answerLimitMs = HANDLER_TIMEOUT_MS): FastifyPluginAsync =>
  async (app) => {
    limitAnswers(app, answerLimitMs);
    deps.requests.watch(app);
    await prepareSource(app, deps);
    for (const routes of ENSEMBLE_ROUTES) await app.register(routes(deps));
  };

/** The dashboard of one member's files: the routes of an ensemble that only read a tree or its history. */
export const filesDashboard =
  (deps: FilesDeps): FastifyPluginAsync =>
  async (app) => {
    // Any request can be the one that makes the server load a tree.
    limitAnswers(app, SHELL_TIMEOUT_MS);
    await prepareSource(app, deps);
    for (const routes of FILES_ROUTES) await app.register(routes(deps));
  };

async function prepareSource(app: FastifyInstance, deps: SourceDeps): Promise<void> {
  prepare(app, deps, deps.name);
  await app.register(websocket, {
    options: { maxPayload: MESSAGE_BYTES_MAX, perMessageDeflate: false },
  });
  cutOffSilentPages(app);
  app.addHook('preHandler', async ({ principal, query, body }) => {
    for (const part of [query, body]) permitMoments(deps.may, principal, part);
  });
  const hide = hideIds(deps.aliases);
  app.addHook('preSerialization', async ({ principal }, _reply, payload) =>
    deps.may(principal, 'operate') ? payload : JSON.parse(JSON.stringify(payload, hide)),
  );
}
