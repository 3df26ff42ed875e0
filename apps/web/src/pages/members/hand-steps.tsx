import { Copyable } from '../../shared/health/finding-parts.tsx';
import { useStore } from '../../shared/store.ts';
import { live } from '../../shared/stores/live.ts';
import { Button } from '../../shared/ui/button.tsx';
import { SightLink } from '../../shared/ui/sight-link.tsx';
import type { MembersSearch } from '../../shared/url/page-search.ts';
import { CopyLines } from './copy-lines.tsx';
import { useMembersTexts } from './en.ts';
import { handPlanOf } from './hand-plan.ts';
import { Outlook } from './margins.tsx';
import type { MemberStates } from './member-states.ts';
import css from './members.module.css';
import { type Change, lineOf } from './plan.ts';

interface HandStepsProps {
  readonly states: MemberStates;
  readonly change: Change;
  /** When the restarts began, ms since 1970. */
  readonly since: string | undefined;
  readonly onGo: (next: MembersSearch) => void;
}

/**
 * Shows how to change the membership by hand when `reconfigEnabled` is off: the lines for zoo.cfg, and the order in
 * which to restart the servers. As in a fix, the tree is saved before and compared afterwards.
 */
export function HandSteps({ states, change, since, onGo }: HandStepsProps) {
  const mt = useMembersTexts();
  const skewMs = useStore(live, (now) => now.skewMs);
  const { configuration, views, seesAllVoters, inSync, leader } = states;
  const sinceMs = since === undefined ? null : Number(since);
  const { servers, steps } = handPlanOf(configuration, change, inSync, leader);
  const restarts = steps.filter(({ kind }) => kind === 'restart').map(({ id }) => id);
  const isDone = (id: number): boolean => {
    const startedMs = views.get(id)?.figures?.startedMs;
    return sinceMs !== null && startedMs !== undefined && startedMs >= sinceMs;
  };
  const missing = restarts.filter((id) => !inSync.has(id));
  const unobserved = missing.filter((id) => !views.has(id));
  const blocked = restarts.filter((id) => inSync.has(id) && (views.get(id)?.uptimeMs ?? null) === null);
  const isReady = sinceMs !== null && missing.length === 0 && blocked.length === 0;
  const next = isReady ? restarts.find((id) => !isDone(id)) : undefined;
  // The members that stay count as serving, so that these steps do not come and go with each restart.
  const planned = handPlanOf(configuration, change, new Set([...inSync, ...restarts]), leader);
  const isOutage = planned.steps.some(({ during }) => during < 0);
  return (
    <>
      <p className={css.note}>{mt('byHand')}</p>
      <ol className={css.steps}>
        <li>{mt('hand.doctor')}</li>
        {isOutage ? <li>{mt('hand.stopClients')}</li> : null}
        <li>
          <p>{mt('hand.save')}</p>
          <Copyable text="vivarium backup --connect HOST:PORT --source walk --to saved" />
        </li>
        <li>
          <p>{mt('hand.lines')}</p>
          <CopyLines lines={servers.map((each) => lineOf({ ...each, client: null }))} />
        </li>
        {steps.map((step) => {
          const { kind, id } = step;
          const done = kind === 'restart' && isDone(id);
          return (
            <li key={`${kind}-${id}`} data-testid={`${kind}-${id}`} data-done={done}>
              <p>
                {mt(kind === 'restart' && id === leader ? 'hand.leader' : `hand.${kind}`, { id })}{' '}
                {kind === 'restart' && id === next ? <strong>{mt('hand.next')}</strong> : null}
              </p>
              <Outlook step={step} isDone={done} seesAllVoters={seesAllVoters} />
            </li>
          );
        })}
        <li>
          <p>{mt('hand.compare')}</p>
          <Copyable text={`vivarium compare saved --connect HOST:PORT${isOutage ? ' --exact' : ''}`} />
        </li>
        {isOutage ? <li>{mt('hand.startClients')}</li> : null}
      </ol>
      <div className={css.end}>
        {sinceMs === null ? (
          <>
            <Button look="primary" onClick={() => onGo({ since: `${Date.now() + skewMs}` })}>
              {mt('hand.since')}
            </Button>
            <span>{mt('hand.begin')}</span>
          </>
        ) : null}
        {missing.length > 0 ? <span>{mt('waits', { ids: missing.join(', ') })}</span> : null}
        {unobserved.length === 0 ? null : <span>{mt('unobserved', { ids: unobserved.join(', ') })}</span>}
        {blocked.length === 0 ? null : (
          <span>
            {mt('hand.blocked', { ids: blocked.join(', ') })} <SightLink />
          </span>
        )}
      </div>
    </>
  );
}
