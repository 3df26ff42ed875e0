import { aboutRoutes } from './about.ts';
import { accessRoutes } from './access.ts';
import { activityRoutes } from './activity.ts';
import { alertsRoutes } from './alerts.ts';
import { applicationsRoutes } from './applications.ts';
import { auditRoutes } from './audit.ts';
import { backupsRoutes } from './backups.ts';
import { bulkRoutes } from './bulk.ts';
import { changesRoutes } from './changes.ts';
import { childrenRoutes } from './children.ts';
import { connectionsRoutes } from './connections.ts';
import { demoRoutes } from './demo.ts';
import { ensembleRoutes } from './ensemble.ts';
import { ensemblesRoutes } from './ensembles.ts';
import { filesRoutes } from './files.ts';
import { guardRoutes } from './guard.ts';
import { healthRoutes } from './health.ts';
import { historyRoutes } from './history.ts';
import { identityRoutes } from './identity.ts';
import { jobsRoutes } from './jobs.ts';
import { locksRoutes } from './locks.ts';
import { meRoutes } from './me.ts';
import { pageSessionRoutes } from './page-session.ts';
import { pastRoutes } from './past.ts';
import { quotaRoutes } from './quota.ts';
import { recipesRoutes } from './recipes.ts';
import { seriesRoutes } from './series.ts';
import { sessionsRoutes } from './sessions.ts';
import { shellRoutes } from './shell.ts';
import { statusRoutes } from './status.ts';
import { streamRoutes } from './stream.ts';
import { transferRoutes } from './transfer.ts';
import { treeRoutes } from './tree.ts';
import { undoRoutes } from './undo.ts';

/** The HTTP API by resource. The server registers its routes from these tables, and the page is typed from them. */
export const ROUTES = {
  about: aboutRoutes,
  access: accessRoutes,
  activity: activityRoutes,
  alerts: alertsRoutes,
  applications: applicationsRoutes,
  audit: auditRoutes,
  backups: backupsRoutes,
  bulk: bulkRoutes,
  changes: changesRoutes,
  children: childrenRoutes,
  connections: connectionsRoutes,
  demo: demoRoutes,
  ensemble: ensembleRoutes,
  ensembles: ensemblesRoutes,
  files: filesRoutes,
  guard: guardRoutes,
  health: healthRoutes,
  history: historyRoutes,
  identity: identityRoutes,
  jobs: jobsRoutes,
  locks: locksRoutes,
  me: meRoutes,
  pageSession: pageSessionRoutes,
  past: pastRoutes,
  quota: quotaRoutes,
  recipes: recipesRoutes,
  series: seriesRoutes,
  sessions: sessionsRoutes,
  shell: shellRoutes,
  status: statusRoutes,
  stream: streamRoutes,
  transfer: transferRoutes,
  tree: treeRoutes,
  undo: undoRoutes,
};
