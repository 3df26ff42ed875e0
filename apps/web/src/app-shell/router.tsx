import {
  createRootRoute,
  createRoute,
  createRouter,
  lazyRouteComponent,
  type RouteComponent,
  redirect,
} from '@tanstack/react-router';
import type { FunctionComponent } from 'react';
import { OverviewPage } from '../pages/overview/overview-page.tsx';
import { basePath, currentEnsemble, ensembleIn, isHome, pageAddress } from '../shared/http/address.ts';
import { sourceHas } from '../shared/source.ts';
import { loadModule } from '../shared/ui/loading/load-module.ts';
import { validateAccessSearch } from '../shared/url/access-search.ts';
import { validateActivitySearch } from '../shared/url/activity-search.ts';
import { validateCompareSearch } from '../shared/url/compare-search.ts';
import { validateMetricsSearch } from '../shared/url/metrics-search.ts';
import { keepMoment } from '../shared/url/moment-search.ts';
import {
  validateAddSearch,
  validateApplicationsSearch,
  validateAuditSearch,
  validateBackupsSearch,
  validateEnsembleSearch,
  validateEnsemblesSearch,
  validateFailoverSearch,
  validateFilesSearch,
  validateHealthSearch,
  validateKafkaSearch,
  validateLoadSearch,
  validateOverviewSearch,
  validateRecipeSearch,
  validateSessionsSearch,
  validateWatchesSearch,
} from '../shared/url/page-search.ts';
import { validateSearchSearch } from '../shared/url/search-search.ts';
import { validateTreeSearch } from '../shared/url/tree-search.ts';
import { Frame } from './frame.tsx';
import { NotFound } from './not-found.tsx';
import { PageFault } from './page-fault.tsx';
import { knownOnly, parseSearchText, searchText } from './search-text.ts';

/** Loads a component and its texts on first use, so that the first page does not wait for the others to download. */
function lazy<Name extends string>(
  load: () => Promise<Record<NoInfer<Name>, FunctionComponent>>,
  name: Name,
): RouteComponent {
  return lazyRouteComponent(() => loadModule(async () => ({ default: (await load())[name] })));
}

const HomeFrame = lazy(() => import('./home/home-frame.tsx'), 'HomeFrame');
const FilesFrame = lazy(() => import('./files/files-frame.tsx'), 'FilesFrame');

const root = createRootRoute({
  component: sourceHas('files') ? FilesFrame : isHome ? HomeFrame : Frame,
  // Reload the document when the ensemble changes, because the stores hold the state of only one ensemble.
  beforeLoad: ({ location }) => {
    const name = ensembleIn(location.pathname);
    if (name !== (isHome ? null : currentEnsemble))
      throw redirect({ href: pageAddress(location.href), reloadDocument: true });
  },
  notFoundComponent: NotFound,
});

/** Declares the route of a page. Its address keeps only the query parameters that `validate` returns. */
function page<const Path extends string, Search extends object>(
  path: Path,
  component: RouteComponent,
  validate: (search: Record<string, unknown>) => Search,
  { keepsMoment = false } = {},
) {
  return createRoute({
    getParentRoute: () => root,
    path,
    component,
    validateSearch: knownOnly(validate),
    search: { middlewares: keepsMoment ? [keepMoment as never] : [] },
  });
}

const KEEPS_MOMENT = { keepsMoment: true };
const noSearch = () => ({});
const ActivityPage = lazy(() => import('../pages/activity/activity-page.tsx'), 'ActivityPage');

/** One component for both of its addresses, so that a replay survives the step from one to the other. */
const FailoverPage = lazy(() => import('../pages/failover/failover-page.tsx'), 'FailoverPage');

// biome-ignore format: a table, with one line for each address
const ROUTES = [
  page('/', lazy(() => import('../pages/ensembles/ensembles-page.tsx'), 'EnsemblesPage'), validateEnsemblesSearch),
  page('/add', lazy(() => import('../pages/ensembles/add-page.tsx'), 'AddPage'), validateAddSearch),
  page('/c/$conn', OverviewPage, validateOverviewSearch, KEEPS_MOMENT),
  page('/c/$conn/tree', lazy(() => import('../pages/tree/tree-page.tsx'), 'TreePage'), validateTreeSearch, KEEPS_MOMENT),
  page('/c/$conn/ensemble', lazy(() => import('../pages/ensemble/ensemble-page.tsx'), 'EnsemblePage'), validateEnsembleSearch),
  page('/c/$conn/failover', FailoverPage, validateFailoverSearch),
  page('/c/$conn/failover/$id', FailoverPage, validateFailoverSearch),
  page('/c/$conn/recipes/$kind', lazy(() => import('../pages/recipes/recipes-page.tsx'), 'RecipesPage'), validateRecipeSearch, KEEPS_MOMENT),
  page('/c/$conn/applications', lazy(() => import('../pages/applications/applications-page.tsx'), 'ApplicationsPage'), validateApplicationsSearch, KEEPS_MOMENT),
  page('/c/$conn/kafka', lazy(() => import('../pages/applications/kafka-address.tsx'), 'KafkaAddress'), validateKafkaSearch, KEEPS_MOMENT),
  page('/c/$conn/cli', lazy(() => import('../pages/shell/shell-page.tsx'), 'ShellPage'), noSearch),
  page('/c/$conn/sessions', lazy(() => import('../pages/sessions/sessions-page.tsx'), 'SessionsPage'), validateSessionsSearch),
  page('/c/$conn/watches', lazy(() => import('../pages/watches/watches-page.tsx'), 'WatchesPage'), validateWatchesSearch),
  page('/c/$conn/load', lazy(() => import('../pages/load/load-page.tsx'), 'LoadPage'), validateLoadSearch),
  page('/c/$conn/activity', ActivityPage, validateActivitySearch),
  page('/c/$conn/metrics', lazy(() => import('../pages/metrics/metrics-page.tsx'), 'MetricsPage'), validateMetricsSearch),
  page('/c/$conn/health', lazy(() => import('../pages/health/health-page.tsx'), 'HealthPage'), validateHealthSearch),
  page('/c/$conn/backups', lazy(() => import('../pages/backups/backups-page.tsx'), 'BackupsPage'), validateBackupsSearch),
  page('/c/$conn/files', lazy(() => import('../pages/files/files-page.tsx'), 'FilesPage'), validateFilesSearch),
  page('/c/$conn/audit', ActivityPage, validateAuditSearch),
  page('/c/$conn/connections', lazy(() => import('../pages/connections/connections-page.tsx'), 'ConnectionsPage'), noSearch),
  page('/c/$conn/search', lazy(() => import('../pages/tree/search/search-page.tsx'), 'SearchPage'), validateSearchSearch, KEEPS_MOMENT),
  page('/c/$conn/compare', lazy(() => import('../pages/tree/compare/compare-page.tsx'), 'ComparePage'), validateCompareSearch),
  page('/c/$conn/jobs', ActivityPage, validateAuditSearch),
  page('/c/$conn/jobs/$id', ActivityPage, validateAuditSearch),
  page('/access', lazy(() => import('../pages/access/access-page.tsx'), 'AccessPage'), validateAccessSearch),
] as const;

export const router = createRouter({
  routeTree: root.addChildren(ROUTES),
  basepath: basePath,
  parseSearch: parseSearchText,
  stringifySearch: searchText,
  // Preload the code of a page when its link is hovered or focused.
  defaultPreload: 'intent',
  defaultPreloadDelay: 20,
  defaultErrorComponent: PageFault,
});

declare module '@tanstack/react-router' {
  interface Register {
    router: typeof router;
  }
}
