import { Link, useLocation } from '@tanstack/react-router';
import type { Fault } from '@vivarium/contract';
import { useSavedConnections } from '../shared/connection/use-saved.ts';
import { useEnsembles, worstFirst } from '../shared/ensembles/use-ensembles.ts';
import { currentEnsemble, isHome, pageAddress } from '../shared/http/address.ts';
import { useTranslate } from '../shared/i18n/language.ts';
import { escapeInvisible } from '../shared/path.ts';
import { EmptyState } from '../shared/ui/layout/empty-state.tsx';
import { Heading } from '../shared/ui/layout/page-heading.tsx';
import { usePageTitle } from '../shared/ui/layout/page-title.ts';
import { Pane, Panes } from '../shared/ui/layout/pane.tsx';
import { lazyComponent } from '../shared/ui/loading/lazy-component.tsx';
import { whyAddress } from '../shared/url/access-search.ts';

const ClosedConnection = lazyComponent(
  async () => (await import('./closed-connection.tsx')).ClosedConnection,
);

const MAIN_PAGES = [
  { to: '/c/$conn', name: 'nav.overview' },
  { to: '/c/$conn/tree', name: 'nav.tree' },
  { to: '/c/$conn/connections', name: 'nav.connections' },
] as const;

/** Shown for URLs without a page; links to the main pages. */
export function NotFound() {
  const t = useTranslate();
  const { pathname } = useLocation();
  return (
    <Missing text={t('notFound.page', { path: escapeInvisible(pathname) })}>
      {(isHome ? [] : MAIN_PAGES).map(({ to, name }) => (
        <li key={to}>
          <Link to={to} params={{ conn: currentEnsemble }}>
            {t(name)}
          </Link>
        </li>
      ))}
    </Missing>
  );
}

/** Error page for a URL that names an unknown ensemble. Links to the existing ensembles. */
export function NoEnsemble() {
  const t = useTranslate();
  const { data } = useEnsembles();
  const { connections, error } = useSavedConnections();
  if (connections === undefined && error === null) return null;
  const saved = connections?.find(
    ({ name, formerName }) => currentEnsemble === name || currentEnsemble === formerName,
  );
  if (saved !== undefined) return <ClosedConnection saved={saved} />;
  return (
    <Missing text={t('notFound.connection', { name: escapeInvisible(currentEnsemble) })}>
      {worstFirst(data?.ensembles ?? []).map(({ name, title }) => (
        <li key={name}>
          <a href={pageAddress(`/c/${encodeURIComponent(name)}`)}>{title}</a>
        </li>
      ))}
    </Missing>
  );
}

/** The only content of an ensemble that the user may not view. */
export function NoAccess({ fault }: { readonly fault: Fault }) {
  const t = useTranslate();
  const title = t('noAccess', { name: escapeInvisible(currentEnsemble) });
  const { role = 'viewer', helpers = [] } = fault.needs ?? {};
  usePageTitle(title);
  return (
    <div className="page" role="alert" data-testid="no-access">
      <h1 className="unseen">{t('nav.access')}</h1>
      <EmptyState title={title} action={<a href={pageAddress(whyAddress(fault))}>{t('fault.why')}</a>}>
        {t('noAccess.role', { role: t(`role.${role}`) })}
        {helpers.length === 0
          ? null
          : t('between.sentences') + t('fault.helpers', { names: helpers.join(', ') })}
      </EmptyState>
    </div>
  );
}

function Missing({ text, children }: { readonly text: string; readonly children?: React.ReactNode }) {
  const t = useTranslate();
  usePageTitle(t('notFound.title'));
  return (
    <>
      <Heading>{t('notFound.title')}</Heading>
      <Panes>
        <Pane title={t('notFound.title')} head={null}>
          <div data-testid="not-found">
            <EmptyState
              title={text}
              action={
                <ul className="row">
                  {children}
                  <li>
                    <a href={pageAddress('/')}>{t('nav.ensembles')}</a>
                  </li>
                </ul>
              }
            />
          </div>
        </Pane>
      </Panes>
    </>
  );
}
