import { useNavigate, useSearch } from '@tanstack/react-router';
import { useTranslate } from '../../shared/i18n/language.ts';
import { useLive } from '../../shared/stores/live.ts';
import { PageHeading } from '../../shared/ui/page-heading.tsx';
import { usePageTitle } from '../../shared/ui/page-title.ts';
import { Pane } from '../../shared/ui/pane.tsx';
import type { EnsembleSearch } from '../../shared/url/page-search.ts';
import css from './ensemble.module.css';
import { MemberPanel } from './four-letter/member-panel.tsx';
import { LastFailover } from './last-failover.tsx';
import { MembersPane } from './members-pane.tsx';
import { Reasons } from './reasons.tsx';
import { RingPane } from './ring-pane.tsx';

/** Shows the members, their roles and how far behind they are. */
export function EnsemblePage() {
  const t = useTranslate();
  usePageTitle(t('nav.ensemble'));
  const ensemble = useLive((now) => now.ensemble);
  // Do not throw: during a navigation, the route changes while this component is still mounted.
  const search = useSearch({ from: '/c/$conn/ensemble', shouldThrow: false }) ?? {};
  const navigate = useNavigate({ from: '/c/$conn/ensemble' });
  const selected = search.member === undefined ? null : Number(search.member);
  const go = (next: EnsembleSearch) =>
    void navigate({ search: (now) => ({ ...now, ...next }), replace: true });
  const select = (id: number | null) =>
    id === null ? void navigate({ search: {}, replace: true }) : go({ member: String(id) });
  if (ensemble === null) {
    return (
      <>
        <PageHeading />
        <div className={`page ${css.page}`}>
          <Pane title={t('ensemble.title')}>
            <p className="note">{t('verdict.connecting')}</p>
          </Pane>
        </div>
      </>
    );
  }
  const member = ensemble.members.find(({ id, isPolled }) => id === selected && isPolled !== false);
  return (
    <>
      <Reasons ensemble={ensemble} />
      <div className={`page ${css.page}`}>
        <div className={`column ${css.left}`}>
          <RingPane ensemble={ensemble} selected={selected} onSelect={select} />
          {member === undefined || search.panel === undefined ? null : (
            <MemberPanel
              member={member}
              panel={search.panel}
              word={search.word ?? 'srvr'}
              isRaw={search.as === 'raw'}
              className={css.panel}
              onGo={go}
            />
          )}
        </div>
        <div className={`column ${css.side}`}>
          <MembersPane
            ensemble={ensemble}
            selected={selected}
            panel={search.panel ?? null}
            onSelect={select}
            onPanel={(panel) => go({ panel, as: undefined })}
          />
          <LastFailover ensemble={ensemble} />
        </div>
      </div>
    </>
  );
}
