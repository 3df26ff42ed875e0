import { useNavigate, useSearch } from '@tanstack/react-router';
import type { EnsembleView } from '@vivarium/contract';
import { useMemo, useRef, useState } from 'react';
import { withoutStartup } from '../../shared/charts/marks.ts';
import { useLastHour } from '../../shared/charts/trend.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { isUnobserved } from '../../shared/member/appearance.ts';
import { hasCapability } from '../../shared/stores/capabilities.ts';
import { useStream } from '../../shared/stores/stream-store.ts';
import { Heading } from '../../shared/ui/layout/page-heading.tsx';
import { usePageTitle } from '../../shared/ui/layout/page-title.ts';
import type { EnsembleSearch } from '../../shared/url/page-search.ts';
import { ChangePanes } from './change/change-panes.tsx';
import { MemberDetails } from './details/member-details.tsx';
import css from './ensemble.module.css';
import { EnsembleHeading } from './heading.tsx';
import { LinksPane } from './links-pane.tsx';
import { MembersPane } from './members-pane.tsx';

/** Shows the status of each member and the details of one, and plans changes of the members. */
export function EnsemblePage() {
  const t = useTranslate();
  usePageTitle(t('nav.ensemble'));
  const ensemble = useStream((state) => state.ensemble);
  return ensemble === null ? <Heading>{t('verdict.connecting')}</Heading> : <Members ensemble={ensemble} />;
}

function Members({ ensemble }: { readonly ensemble: EnsembleView }) {
  // Do not throw: during a navigation, the route changes while this component is still mounted.
  const search = useSearch({ from: '/c/$conn/ensemble', shouldThrow: false }) ?? {};
  const navigate = useNavigate({ from: '/c/$conn/ensemble' });
  const go = (next: EnsembleSearch) =>
    void navigate({ search: (current) => ({ ...current, ...next }), replace: true });
  const recorded = useLastHour();
  const { failovers } = ensemble;
  const lastHour = useMemo(() => recorded && withoutStartup(recorded, failovers), [recorded, failovers]);
  const details = useRef<HTMLDivElement>(null);
  const { members, standing } = ensemble;
  const { defaultId, pin } = useDefaultMember(standing.leader, search.word !== undefined);
  const chosen = members.find(({ id }) => id === Number(search.member));
  const member =
    chosen ?? members.find(({ id }) => id === defaultId) ?? members.find((each) => !isUnobserved(each));
  const select = (id: number): void => {
    go({ member: String(id) });
    details.current?.querySelector('h2')?.scrollIntoView({ block: 'nearest' });
  };
  return (
    <>
      <EnsembleHeading ensemble={ensemble} selected={chosen} onGo={go} />
      <div className={`page ${css.page}`}>
        <MembersPane ensemble={ensemble} lastHour={lastHour} selected={member?.id} onSelect={select} />
        {search.change === undefined || standing.verdict.kind === 'standalone' ? null : (
          <ChangePanes ensemble={ensemble} search={search} onGo={go} />
        )}
        {member === undefined ? null : (
          // biome-ignore lint/a11y/noStaticElementInteractions: the handlers only notice that the pane is in use.
          <div
            ref={details}
            className={css.details}
            data-testid="member-details"
            onPointerMove={pin}
            onFocus={pin}
          >
            <MemberDetails key={member.id} {...{ ensemble, member, lastHour, search }} onGo={go} />
          </div>
        )}
        {hasCapability(ensemble, 'controls') && members.length > 1 ? <LinksPane ensemble={ensemble} /> : null}
      </div>
    </>
  );
}

/**
 * Returns the latest leader. After `pin`, it returns the same member, so that an election does not give the buttons
 * under the pointer another target. A chosen command has the same effect, so that it is not sent to the next leader.
 */
function useDefaultMember(
  leader: number | null,
  hasCommand: boolean,
): {
  readonly defaultId: number | null;
  readonly pin: () => void;
} {
  const [defaultId, setDefaultId] = useState(leader);
  const [isPinned, setIsPinned] = useState(false);
  if (!isPinned && !hasCommand && leader !== null && leader !== defaultId) setDefaultId(leader);
  return { defaultId, pin: () => setIsPinned(true) };
}
