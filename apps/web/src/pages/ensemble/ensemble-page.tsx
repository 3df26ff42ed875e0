import { useNavigate, useSearch } from '@tanstack/react-router';
import { useTranslate } from '../../shared/i18n/language.ts';
import { hasCapability } from '../../shared/stores/capabilities.ts';
import { useStream } from '../../shared/stores/stream-store.ts';
import { PageHeading } from '../../shared/ui/page-heading.tsx';
import { usePageTitle } from '../../shared/ui/page-title.ts';
import { Pane, Panes } from '../../shared/ui/pane.tsx';
import type { EnsembleSearch } from '../../shared/url/page-search.ts';
import { ChangePanes } from './change/change-panes.tsx';
import css from './ensemble.module.css';
import { MemberPanel } from './four-letter/member-panel.tsx';
import { LinkGrid } from './link-grid.tsx';
import { MembersPane } from './members-pane.tsx';
import { Margin } from './reasons.tsx';

/** Shows the status of each member, and plans changes of the members. */
export function EnsemblePage() {
  const t = useTranslate();
  usePageTitle(t('nav.ensemble'));
  const ensemble = useStream((state) => state.ensemble);
  // Do not throw: during a navigation, the route changes while this component is still mounted.
  const search = useSearch({ from: '/c/$conn/ensemble', shouldThrow: false }) ?? {};
  const navigate = useNavigate({ from: '/c/$conn/ensemble' });
  const selected = search.member === undefined ? null : Number(search.member);
  const go = (next: EnsembleSearch) =>
    void navigate({ search: (current) => ({ ...current, ...next }), replace: true });
  const select = (id: number | null) =>
    go(
      id === null
        ? { member: undefined, panel: undefined, word: undefined, as: undefined }
        : { member: String(id) },
    );
  if (ensemble === null) return <PageHeading caption={t('verdict.connecting')} />;
  const member = ensemble.members.find(({ id, isPolled }) => id === selected && isPolled !== false);
  return (
    <>
      <Margin ensemble={ensemble} />
      <Panes>
        <MembersPane
          ensemble={ensemble}
          selected={selected}
          panel={search.panel ?? null}
          onSelect={select}
          onPanel={(panel) => go({ panel, as: undefined })}
        />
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
        {hasCapability(ensemble, 'controls') && ensemble.members.length > 1 ? (
          <Pane title={t('links.summary', { n: ensemble.standing.cuts.length })}>
            <LinkGrid ensemble={ensemble} />
          </Pane>
        ) : null}
        {ensemble.standing.verdict.kind === 'standalone' ? null : (
          <ChangePanes ensemble={ensemble} search={search} onGo={go} />
        )}
      </Panes>
    </>
  );
}
