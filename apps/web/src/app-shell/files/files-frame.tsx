import { useQuery } from '@tanstack/react-query';
import { Navigate, Outlet, useLocation, useMatches } from '@tanstack/react-router';
import { ChevronDown, FolderOpen, Lock } from 'lucide-react';
import { useLayoutEffect } from 'react';
import { openedCopyQuery } from '../../shared/api/opened-copy.ts';
import { currentEnsemble } from '../../shared/http/address.ts';
import { Menu } from '../../shared/ui/overlays/menu.tsx';
import { JobsButton } from '../jobs/jobs-button.tsx';
import { LinkBanner } from '../link-banner.tsx';
import { usePageKeys } from '../page-keys.ts';
import { PageTabs } from '../page-tabs.tsx';
import { pageAt } from '../pages.ts';
import { PhoneTabs } from '../phone/phone-tabs.tsx';
import { Rail } from '../rail.tsx';
import { Shell } from '../shell.tsx';
import { samePage } from '../switcher/same-page.ts';
import { VersionNote } from '../version-note.tsx';
import { useFilesFrameTexts } from './en.ts';
import css from './files-frame.module.css';
import { FilesTimeline } from './files-timeline.tsx';
import { WithActivity, WithTree } from './read-part.tsx';

/** Layout around the pages of `vivarium open`, which show files and no running ensemble. */
export function FilesFrame() {
  const t = useFilesFrameTexts();
  usePageKeys();
  useLayoutEffect(() => document.documentElement.setAttribute('data-past', ''), []);
  return (
    <Shell
      isLeaderless
      bar={
        <>
          <Copies />
          <span className={css.chip} title={t('readOnly.why')}>
            <Lock size={15} />
            {t('readOnly')}
          </span>
          <Path />
          <JobsButton />
        </>
      }
      rail={<Rail />}
      phoneTabs={<PhoneTabs />}
      banners={
        <>
          <LinkBanner />
          <VersionNote />
        </>
      }
      timeline={<FilesTimeline />}
    >
      <Content />
    </Shell>
  );
}

/** Shows the page once the part of the files that it needs has been read. */
function Content() {
  // Use the matched route, not the URL: during a navigation, the URL changes before the page does.
  const match = useMatches().at(-1);
  const to = match && pageAt(match)?.to;
  const page = (
    <>
      <PageTabs />
      <Outlet />
    </>
  );
  if (to === undefined) return <Navigate to="/c/$conn/files" params={{ conn: currentEnsemble }} replace />;
  if (to === '/c/$conn/files' || to === '/c/$conn/jobs') return page;
  if (to === '/c/$conn/activity' || to === '/c/$conn/audit') return <WithActivity>{page}</WithActivity>;
  return <WithTree isMoment={to !== '/c/$conn/tree' && to !== '/c/$conn/search'}>{page}</WithTree>;
}

function Copies() {
  const t = useFilesFrameTexts();
  const treeParams = useLocation();
  const copies = useQuery(openedCopyQuery(null)).data?.copies ?? [];
  const face = (
    <>
      <FolderOpen size={15} />
      <span className={`cut ${css.name}`}>{currentEnsemble}</span>
    </>
  );
  if (copies.length < 2) return <span className={css.chip}>{face}</span>;
  return (
    <Menu
      label={t('copies', { name: currentEnsemble, n: copies.length })}
      face={
        <>
          {face}
          <ChevronDown size={15} />
        </>
      }
      items={copies.map(({ name }) => ({
        id: name,
        text: name,
        disabled: name === currentEnsemble,
        run: () => location.assign(samePage(name, treeParams)),
      }))}
    />
  );
}

function Path() {
  const path = useQuery(openedCopyQuery(null)).data?.copies.find(
    ({ name }) => name === currentEnsemble,
  )?.path;
  return (
    <span className="mono soft cut unseen-on-phone" title={path}>
      {path}
    </span>
  );
}
