import './shared/styles/layers.css';
import '@fontsource-variable/instrument-sans/wght.css';
import '@fontsource-variable/spline-sans-mono/wght.css';
import './shared/styles/base.css';
import './shared/styles/tokens.css';
import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { App } from './app-shell/app.tsx';
import { readTreeAhead } from './app-shell/read-tree-ahead.ts';
import { watchUser } from './app-shell/user-change.ts';
import { readOverviewAhead } from './pages/overview/read-ahead.ts';
import { createQueryClient } from './shared/api/query-client.ts';
import { refetchUnreached } from './shared/api/refetch-unreached.ts';
import { currentEnsemble, isHome, pageAddress } from './shared/http/address.ts';
import { dropEarlyReads } from './shared/http/early-reads.ts';
import { languageAtStart, switchLanguage } from './shared/i18n/language.ts';
import { onLinkBack } from './shared/stores/link-back.ts';
import { releaseClosedNodes } from './shared/stores/node-query.ts';
import { TreeStore } from './shared/stores/tree-store.ts';
import { watchVersion } from './shared/stores/version.ts';

const root = document.getElementById('root');
if (root === null) throw new Error('index.html has no #root');
watchVersion();
watchUser();
const queries = createQueryClient();
releaseClosedNodes(queries);
onLinkBack(() => refetchUnreached(queries));
const tree = new TreeStore();
// Send the first requests before the first render, so that the server works while the browser does.
if (!isHome) tree.session.start();
if (location.pathname === pageAddress(`/c/${currentEnsemble}`) && location.search === '')
  readOverviewAhead(queries);
if (location.pathname === pageAddress(`/c/${currentEnsemble}/tree`)) readTreeAhead(queries, tree);
dropEarlyReads();
// Do not use a top-level `await` here. The translation modules import this bundle, so awaiting them would deadlock.
void switchLanguage(languageAtStart(), false).then(() =>
  createRoot(root).render(
    <StrictMode>
      <App queries={queries} tree={tree} />
    </StrictMode>,
  ),
);
