import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import type { EnsembleView } from '@vivarium/contract';
import { X } from 'lucide-react';
import { useEffect } from 'react';
import { membersQuery } from '../../../shared/api/members.ts';
import { hasCapability } from '../../../shared/stores/capabilities.ts';
import { everyWhileSeen } from '../../../shared/stores/while-seen.ts';
import { IconButton } from '../../../shared/ui/controls/button.tsx';
import { Pane } from '../../../shared/ui/layout/pane.tsx';
import type { EnsembleSearch } from '../../../shared/url/page-search.ts';
import { ChangeForm, changeOf, isByHand, isRoleChange } from './change-form.tsx';
import { useMembersTexts } from './en.ts';
import { HandSteps } from './hand-steps.tsx';
import { memberStates } from './member-states.ts';
import css from './members.module.css';
import { type MemberSwap, type ServerConfiguration, votersAfter } from './plan.ts';
import { Steps } from './steps.tsx';

const READ_EVERY_MS = 4_000;
export const EMPTY_FORM: EnsembleSearch = {
  old: undefined,
  id: undefined,
  role: undefined,
  server: undefined,
  client: undefined,
  since: undefined,
};

interface ChangePanesProps {
  readonly ensemble: EnsembleView;
  readonly search: EnsembleSearch;
  readonly onGo: (next: EnsembleSearch) => void;
}

/** Plans a membership change step by step, with how many voters may fail at each step. */
export function ChangePanes({ ensemble, search, onGo }: ChangePanesProps) {
  const t = useMembersTexts();
  const isFixed = !hasCapability(ensemble, 'reconfig');
  const isConnected = ensemble.client.state === 'connected';
  const { data, error, refetch } = useQuery({
    ...membersQuery,
    staleTime: 0,
    enabled: isConnected && !isFixed,
  });
  useEffect(
    () => (isFixed ? undefined : everyWhileSeen(READ_EVERY_MS, () => void refetch())),
    [refetch, isFixed],
  );
  // Clear the form when the user picks another kind of change (add, remove, replace).
  const go = (next: EnsembleSearch) => onGo(next.change === undefined ? next : { ...EMPTY_FORM, ...next });
  const states = data === undefined ? null : memberStates(ensemble, data);
  if (!isFixed && states === null && error === null && isConnected) return null;
  const close = (
    <IconButton
      icon={X}
      label={t('close')}
      variant="quiet"
      onClick={() => onGo({ ...EMPTY_FORM, change: undefined })}
    />
  );
  if (
    isFixed ||
    states === null ||
    states.configuration.servers.length === 0 ||
    states.configuration.isWeighted
  )
    return (
      <Pane title={t('plan')} end={close}>
        <p className="note">
          {t(isFixed ? 'embedded' : states?.configuration.isWeighted ? 'weighted' : 'noConfiguration')}{' '}
          {isFixed ? <Link to="/add">{t('addEnsemble')}</Link> : null}
        </p>
      </Pane>
    );
  const { configuration } = states;
  const change = changeOf(search, configuration);
  return (
    <>
      <ChangeForm search={search} configuration={configuration} end={close} onGo={go} />
      <Pane title={t('steps')}>
        {change === null ? (
          <p className="note">
            {t(isRoleChange(search) && isByHand(configuration) ? 'role.byHand' : 'fill')}
          </p>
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
    </>
  );
}

interface EvenVotersProps {
  readonly configuration: ServerConfiguration;
  readonly change: MemberSwap;
}

/** Warns if a change leads to an even number of voters. */
function EvenVoters({ configuration, change }: EvenVotersProps) {
  const t = useMembersTexts();
  const voters = votersAfter(configuration.servers, change).length;
  if (voters % 2 === 1 || voters === 0) return null;
  return <p className={`caution ${css.warning}`}>{t('even', { voters, fewer: voters - 1 })}</p>;
}
