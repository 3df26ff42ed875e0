import {
  createRootRoute,
  createRoute,
  createRouter,
  lazyRouteComponent,
  redirect,
} from '@tanstack/react-router';
import { fetched } from '../shared/ui/fetched.ts';
import { validateAccessSearch } from '../shared/url/access-search.ts';
import { validateActivitySearch } from '../shared/url/activity-search.ts';
import { validateCompareSearch } from '../shared/url/compare-search.ts';
import { validateMetricsSearch } from '../shared/url/metrics-search.ts';
import { keepMoment } from '../shared/url/moment-search.ts';
import {
  validateAuditSearch,
  validateBackupsSearch,
  validateEnsembleSearch,
  validateEnsemblesSearch,
  validateFailoverSearch,
  validateFilesSearch,
  validateHealthSearch,
  validateKafkaSearch,
  validateLoadSearch,
  validateMembersSearch,
  validateOverviewSearch,
  validateRecipeSearch,
  validateSessionsSearch,
  validateWatchesSearch,
} from '../shared/url/page-search.ts';
import { validateSearchSearch } from '../shared/url/search-search.ts';
import { validateTreeSearch } from '../shared/url/tree-search.ts';
import { base, ensembleIn, here, isFiles, isHome, pageAddress } from '../shared/wire/address.ts';
import { Frame } from './frame.tsx';
import { NotFound } from './not-found.tsx';
import { PageFault } from './page-fault.tsx';
import { knownOnly, parseSearchText, searchText } from './search-text.ts';

const HomeFrame = lazyRouteComponent(() => fetched(() => import('./home/home-frame.tsx')), 'HomeFrame');

const FilesFrame = lazyRouteComponent(() => fetched(() => import('./files/files-frame.tsx')), 'FilesFrame');

const root = createRootRoute({
  component: isFiles ? FilesFrame : isHome ? HomeFrame : Frame,
  // Reload the document when the ensemble changes, because the stores hold the state of only one ensemble.
  beforeLoad: ({ location }) => {
    const name = ensembleIn(location.pathname);
    if (name !== (isHome ? null : here))
      throw redirect({ href: pageAddress(location.href), reloadDocument: true });
  },
  notFoundComponent: NotFound,
});

// Load each page's code and texts lazily, so that the first page does not wait for the other pages to download.
const OverviewPage = lazyRouteComponent(
  () => fetched(() => import('../pages/overview/overview-page.tsx')),
  'OverviewPage',
);
const TreePage = lazyRouteComponent(() => fetched(() => import('../pages/tree/tree-page.tsx')), 'TreePage');
const EnsemblePage = lazyRouteComponent(
  () => fetched(() => import('../pages/ensemble/ensemble-page.tsx')),
  'EnsemblePage',
);
const MembersPage = lazyRouteComponent(
  () => fetched(() => import('../pages/members/members-page.tsx')),
  'MembersPage',
);
const ShellPage = lazyRouteComponent(
  () => fetched(() => import('../pages/shell/shell-page.tsx')),
  'ShellPage',
);
const RecipesPage = lazyRouteComponent(
  () => fetched(() => import('../pages/recipes/recipes-page.tsx')),
  'RecipesPage',
);
const KafkaPage = lazyRouteComponent(
  () => fetched(() => import('../pages/kafka/kafka-page.tsx')),
  'KafkaPage',
);
const FailoverPage = lazyRouteComponent(
  () => fetched(() => import('../pages/failover/failover-page.tsx')),
  'FailoverPage',
);
const SessionsPage = lazyRouteComponent(
  () => fetched(() => import('../pages/sessions/sessions-page.tsx')),
  'SessionsPage',
);
const WatchesPage = lazyRouteComponent(
  () => fetched(() => import('../pages/watches/watches-page.tsx')),
  'WatchesPage',
);
const LoadPage = lazyRouteComponent(() => fetched(() => import('../pages/load/load-page.tsx')), 'LoadPage');
const ActivityPage = lazyRouteComponent(
  () => fetched(() => import('../pages/activity/activity-page.tsx')),
  'ActivityPage',
);
const MetricsPage = lazyRouteComponent(
  () => fetched(() => import('../pages/metrics/metrics-page.tsx')),
  'MetricsPage',
);
const HealthPage = lazyRouteComponent(
  () => fetched(() => import('../pages/health/health-page.tsx')),
  'HealthPage',
);
const BackupsPage = lazyRouteComponent(
  () => fetched(() => import('../pages/backups/backups-page.tsx')),
  'BackupsPage',
);
const FilesPage = lazyRouteComponent(
  () => fetched(() => import('../pages/files/files-page.tsx')),
  'FilesPage',
);
const AuditPage = lazyRouteComponent(
  () => fetched(() => import('../pages/audit/audit-page.tsx')),
  'AuditPage',
);
const ConnectionsPage = lazyRouteComponent(
  () => fetched(() => import('../pages/connections/connections-page.tsx')),
  'ConnectionsPage',
);
const EnsemblesPage = lazyRouteComponent(
  () => fetched(() => import('../pages/ensembles/ensembles-page.tsx')),
  'EnsemblesPage',
);
const AddPage = lazyRouteComponent(() => fetched(() => import('../pages/ensembles/add-page.tsx')), 'AddPage');
const SearchPage = lazyRouteComponent(
  () => fetched(() => import('../pages/search/search-page.tsx')),
  'SearchPage',
);
const ComparePage = lazyRouteComponent(
  () => fetched(() => import('../pages/tree/compare/compare-page.tsx')),
  'ComparePage',
);
const JobsPage = lazyRouteComponent(() => fetched(() => import('../pages/jobs/jobs-page.tsx')), 'JobsPage');

const AccessPage = lazyRouteComponent(
  () => fetched(() => import('../pages/access/access-page.tsx')),
  'AccessPage',
);

const KEEPS_MOMENT = { middlewares: [keepMoment] };

const start = createRoute({
  getParentRoute: () => root,
  path: '/',
  validateSearch: knownOnly(validateEnsemblesSearch),
  component: EnsemblesPage,
});

const addRoute = createRoute({ getParentRoute: () => root, path: '/add', component: AddPage });

const overviewRoute = createRoute({
  getParentRoute: () => root,
  path: '/c/$conn',
  validateSearch: knownOnly(validateOverviewSearch),
  search: KEEPS_MOMENT,
  component: OverviewPage,
});

export const treeRoute = createRoute({
  getParentRoute: () => root,
  path: '/c/$conn/tree',
  validateSearch: knownOnly(validateTreeSearch),
  search: KEEPS_MOMENT,
  component: TreePage,
});

const ensembleRoute = createRoute({
  getParentRoute: () => root,
  path: '/c/$conn/ensemble',
  validateSearch: knownOnly(validateEnsembleSearch),
  component: EnsemblePage,
});

const membersRoute = createRoute({
  getParentRoute: () => root,
  path: '/c/$conn/members',
  validateSearch: knownOnly(validateMembersSearch),
  component: MembersPage,
});

const failoverRoute = createRoute({
  getParentRoute: () => root,
  path: '/c/$conn/failover',
  validateSearch: knownOnly(validateFailoverSearch),
  component: FailoverPage,
});

const failoverRecordRoute = createRoute({
  getParentRoute: () => root,
  path: '/c/$conn/failover/$id',
  validateSearch: knownOnly(validateFailoverSearch),
  component: FailoverPage,
});

const recipesRoute = createRoute({
  getParentRoute: () => root,
  path: '/c/$conn/recipes/$kind',
  validateSearch: knownOnly(validateRecipeSearch),
  search: KEEPS_MOMENT,
  component: RecipesPage,
});

const kafkaRoute = createRoute({
  getParentRoute: () => root,
  path: '/c/$conn/kafka',
  validateSearch: knownOnly(validateKafkaSearch),
  search: KEEPS_MOMENT,
  component: KafkaPage,
});

const shellRoute = createRoute({
  getParentRoute: () => root,
  path: '/c/$conn/cli',
  component: ShellPage,
});

const sessionsRoute = createRoute({
  getParentRoute: () => root,
  path: '/c/$conn/sessions',
  validateSearch: knownOnly(validateSessionsSearch),
  component: SessionsPage,
});

const watchesRoute = createRoute({
  getParentRoute: () => root,
  path: '/c/$conn/watches',
  validateSearch: knownOnly(validateWatchesSearch),
  component: WatchesPage,
});

const loadRoute = createRoute({
  getParentRoute: () => root,
  path: '/c/$conn/load',
  validateSearch: knownOnly(validateLoadSearch),
  component: LoadPage,
});

const activityRoute = createRoute({
  getParentRoute: () => root,
  path: '/c/$conn/activity',
  validateSearch: knownOnly(validateActivitySearch),
  component: ActivityPage,
});

const metricsRoute = createRoute({
  getParentRoute: () => root,
  path: '/c/$conn/metrics',
  validateSearch: knownOnly(validateMetricsSearch),
  component: MetricsPage,
});

const healthRoute = createRoute({
  getParentRoute: () => root,
  path: '/c/$conn/health',
  validateSearch: knownOnly(validateHealthSearch),
  component: HealthPage,
});

const backupsRoute = createRoute({
  getParentRoute: () => root,
  path: '/c/$conn/backups',
  validateSearch: knownOnly(validateBackupsSearch),
  component: BackupsPage,
});

const filesRoute = createRoute({
  getParentRoute: () => root,
  path: '/c/$conn/files',
  validateSearch: knownOnly(validateFilesSearch),
  component: FilesPage,
});

const auditRoute = createRoute({
  getParentRoute: () => root,
  path: '/c/$conn/audit',
  validateSearch: knownOnly(validateAuditSearch),
  component: AuditPage,
});

const connectionsRoute = createRoute({
  getParentRoute: () => root,
  path: '/c/$conn/connections',
  component: ConnectionsPage,
});

const searchRoute = createRoute({
  getParentRoute: () => root,
  path: '/c/$conn/search',
  validateSearch: knownOnly(validateSearchSearch),
  search: KEEPS_MOMENT,
  component: SearchPage,
});

const compareRoute = createRoute({
  getParentRoute: () => root,
  path: '/c/$conn/compare',
  validateSearch: knownOnly(validateCompareSearch),
  component: ComparePage,
});

const jobsRoute = createRoute({
  getParentRoute: () => root,
  path: '/c/$conn/jobs',
  component: JobsPage,
});

const jobRoute = createRoute({
  getParentRoute: () => root,
  path: '/c/$conn/jobs/$id',
  component: JobsPage,
});

const accessRoute = createRoute({
  getParentRoute: () => root,
  path: '/access',
  validateSearch: knownOnly(validateAccessSearch),
  component: AccessPage,
});

export const router = createRouter({
  routeTree: root.addChildren([
    start,
    addRoute,
    overviewRoute,
    treeRoute,
    ensembleRoute,
    membersRoute,
    failoverRoute,
    failoverRecordRoute,
    searchRoute,
    compareRoute,
    jobsRoute,
    jobRoute,
    shellRoute,
    recipesRoute,
    kafkaRoute,
    sessionsRoute,
    watchesRoute,
    loadRoute,
    activityRoute,
    metricsRoute,
    healthRoute,
    backupsRoute,
    filesRoute,
    auditRoute,
    connectionsRoute,
    accessRoute,
  ]),
  basepath: base,
  parseSearch: parseSearchText,
  stringifySearch: searchText,
  // Preload the code of a page when its link is hovered or focused.
  defaultPreload: 'intent',
  defaultErrorComponent: PageFault,
});

declare module '@tanstack/react-router' {
  interface Register {
    router: typeof router;
  }
}
