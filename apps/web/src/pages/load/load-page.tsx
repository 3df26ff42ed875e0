import { useQuery } from '@tanstack/react-query';
import { useNavigate, useSearch } from '@tanstack/react-router';
import type { LoadView } from '@vivarium/contract';
import { useRef } from 'react';
import { loadQuery } from '../../shared/api/load.ts';
import { useSessionRoles } from '../../shared/applications/session-roles.ts';
import { isBlocked, useIsWithheld } from '../../shared/four-letter/use-blocked-commands.ts';
import { formatAge } from '../../shared/i18n/format.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { useServerNowMs } from '../../shared/stores/clock.ts';
import { BesideTabs } from '../../shared/ui/controls/beside-tabs.tsx';
import { SegmentedControl } from '../../shared/ui/controls/button.tsx';
import { useListKeys } from '../../shared/ui/keyboard/list-keys.ts';
import { EmptyState } from '../../shared/ui/layout/empty-state.tsx';
import { PageHeading } from '../../shared/ui/layout/page-heading.tsx';
import { usePageTitle } from '../../shared/ui/layout/page-title.ts';
import { Pane } from '../../shared/ui/layout/pane.tsx';
import { VisibilityLink } from '../../shared/ui/links/visibility-link.tsx';
import { ErrorNote } from '../../shared/ui/notes/fault-note.tsx';
import { LOAD_SPANS, type LoadSearch } from '../../shared/url/page-search.ts';
import { useClientName } from './client-label.tsx';
import { useLoadTexts } from './en.ts';
import css from './load.module.css';
import { dominantClient, formatRate, formatShare } from './rates.ts';
import { ClientsPane, HostsPane, PathsPane } from './request-panes.tsx';
import { WritersPane } from './writers-pane.tsx';

/** Shows which clients, hosts and paths cause the load. */
export function LoadPage() {
  const t = useLoadTexts();
  usePageTitle(t('title'));
  useSessionRoles({ isLive: true });
  const search: LoadSearch = useSearch({ from: '/c/$conn/load', shouldThrow: false }) ?? {};
  const navigate = useNavigate({ from: '/c/$conn/load' });
  const { span = '15m', id } = search;
  const go = (next: LoadSearch) => void navigate({ search: { ...search, ...next }, replace: true });
  const { data: view, error } = useQuery(loadQuery(span));
  const box = useRef<HTMLDivElement>(null);
  useListKeys(box);
  const clients = [...(view?.clients?.rows ?? []), ...(view?.writers?.rows ?? [])];
  const first = view?.clients ? dominantClient(view.clients) : undefined;
  const isWithheld = useIsWithheld();
  const isEmpty = view?.hasTap === false && isWithheld(view.blind, 'cons') && isWithheld(view.blind, 'mntr');
  if (isEmpty)
    return (
      <>
        <PageHeading name="nav.clients" />
        <div className="page">
          <Pane title={t('title')} head={null}>
            <EmptyState title={t('unmeasured')} action={<VisibilityLink />} />
          </Pane>
        </div>
      </>
    );
  const shared = {
    period: t('last', { span: t(`span.${span}`) }),
    chosen: id === undefined ? first : clients.find(({ alias }) => alias === id),
    onChoose: (alias: string) => go({ id: alias === id ? undefined : alias }),
  };
  return (
    <>
      <BesideTabs>
        <div className={`row ${css.period}`}>
          {view?.hasTap === false || view?.blind.some(isBlocked) ? <VisibilityLink /> : null}
          <SegmentedControl
            label={t('span')}
            value={span}
            options={LOAD_SPANS.map((value) => ({ value, text: t(`span.${value}`) }))}
            onChoose={(next) => go({ span: next })}
          />
        </div>
      </BesideTabs>
      <Heading view={view} />
      <ErrorNote error={error} />
      <div ref={box} className={`page ${css.page}`}>
        {view === undefined ? null : (
          <>
            <div className="column">
              <ClientsPane view={view} {...shared} />
              <WritersPane view={view} {...shared} />
            </div>
            <div className="column">
              <HostsPane view={view} {...shared} />
              <PathsPane view={view} {...shared} />
            </div>
          </>
        )}
      </div>
    </>
  );
}

function Heading({ view }: { readonly view: LoadView | undefined }) {
  const t = useTranslate();
  const tLoad = useLoadTexts();
  const nameOf = useClientName();
  const nowMs = useServerNowMs();
  const clients = view?.clients ?? null;
  if (view === undefined || clients === null) return <PageHeading name="nav.clients" />;
  const isWhole = clients.unmeasured === 0 && !view.blind.some(({ word }) => word === 'cons');
  const total = clients.requests.perSecond;
  const first = clients.rows.find(({ own, requests }) => !own && requests.perSecond > 0);
  const perSecond = first?.requests.perSecond ?? 0;
  const share = formatShare(perSecond, total);
  return (
    <PageHeading
      name="nav.clients"
      answer={
        first === undefined
          ? tLoad(isWhole ? 'heading.none' : 'heading.noneOfSome')
          : tLoad(isWhole ? 'heading.client' : 'heading.clientOfSome', {
              name: nameOf(first),
              rate: formatRate(perSecond),
              share,
            })
      }
      tools={
        <span className="label">
          {tLoad('caption', { rate: formatRate(total), age: formatAge(nowMs - clients.readAtMs, t) })}
        </span>
      }
    />
  );
}
