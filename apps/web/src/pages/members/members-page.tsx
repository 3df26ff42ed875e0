import { useQuery } from '@tanstack/react-query';
import { Link, useNavigate, useSearch } from '@tanstack/react-router';
import { type ReactNode, useEffect } from 'react';
import { membersQuery } from '../../shared/api/members.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { can } from '../../shared/stores/capabilities.ts';
import { useLive } from '../../shared/stores/live.ts';
import { everyWhileSeen } from '../../shared/stores/while-seen.ts';
import { UnseenHeading } from '../../shared/ui/page-heading.tsx';
import { usePageTitle } from '../../shared/ui/page-title.ts';
import { Pane, Panes } from '../../shared/ui/pane.tsx';
import type { MembersSearch } from '../../shared/url/page-search.ts';
import { ChangeForm, changeOf, isByHand } from './change-form.tsx';
import { useMembersTexts } from './en.ts';
import { HandSteps } from './hand-steps.tsx';
import { memberStates } from './member-states.ts';
import css from './members.module.css';
import { MembersTable } from './members-table.tsx';
import { type Change, type Configuration, votersAfter } from './plan.ts';
import { Steps } from './steps.tsx';

const READ_EVERY_MS = 4_000;

/** Shows the members and plans a membership change step by step, with how many voters may fail at each step. */
export function MembersPage() {
  const t = useTranslate();
  const mt = useMembersTexts();
  usePageTitle(t('nav.members'));
  const ensemble = useLive((now) => now.ensemble);
  const search = useSearch({ from: '/c/$conn/members', shouldThrow: false }) ?? {};
  const navigate = useNavigate({ from: '/c/$conn/members' });
  const { data, error, refetch } = useQuery(membersQuery);
  useEffect(() => everyWhileSeen(READ_EVERY_MS, () => void refetch()), [refetch]);
  // Clear the form when the user picks another kind of change (add, remove, replace).
  const go = (next: MembersSearch) =>
    void navigate({
      search: (now: MembersSearch) => (next.change === undefined ? { ...now, ...next } : next),
      replace: true,
    });
  const states = ensemble === null || data === undefined ? null : memberStates(ensemble, data);
  if (ensemble === null || states === null || states.configuration.servers.length === 0) {
    const isAlone = ensemble?.standing.verdict.kind === 'standalone';
    const isWaiting = states === null && error === null;
    return (
      <Page>
        <Pane title={t('nav.members')}>
          <p className={css.note}>
            {isWaiting ? t('verdict.connecting') : mt(isAlone ? 'alone' : 'noConfiguration')}
          </p>
        </Pane>
      </Page>
    );
  }
  const { configuration } = states;
  const isFixed = !can(ensemble, 'reconfig');
  if (isFixed || configuration.isWeighted)
    return (
      <Page>
        <MembersTable {...states} />
        <Pane title={mt('plan')}>
          <p className={css.note}>{mt(isFixed ? 'embedded' : 'weighted')}</p>
          {isFixed ? (
            <p className={css.note}>
              <Link to="/add">{mt('addEnsemble')}</Link>
            </p>
          ) : null}
        </Pane>
      </Page>
    );
  const change = changeOf(search, configuration);
  return (
    <Page>
      <MembersTable {...states} />
      <ChangeForm search={search} configuration={configuration} onGo={go} />
      <Pane title={mt('steps')}>
        {change === null ? (
          <p className={css.note}>{mt('fill')}</p>
        ) : (
          <>
            <EvenVoters configuration={configuration} change={change} />
            {isByHand(configuration) ? (
              <HandSteps
                key={`${change.old} ${change.next?.id} ${change.next?.at}`}
                states={states}
                change={change}
                onGo={go}
                since={search.since}
              />
            ) : (
              <Steps states={states} change={change} />
            )}
          </>
        )}
      </Pane>
    </Page>
  );
}

interface EvenVotersProps {
  readonly configuration: Configuration;
  readonly change: Change;
}

/** Warns if a change leads to an even number of voters. */
function EvenVoters({ configuration, change }: EvenVotersProps) {
  const mt = useMembersTexts();
  const voters = votersAfter(configuration.servers, change).length;
  if (voters % 2 === 1 || voters === 0) return null;
  return <p className={css.warning}>{mt('even', { voters, fewer: voters - 1 })}</p>;
}

function Page({ children }: { readonly children: ReactNode }) {
  return (
    <>
      <UnseenHeading />
      <Panes>{children}</Panes>
    </>
  );
}
