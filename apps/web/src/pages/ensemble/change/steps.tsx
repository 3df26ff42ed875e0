import { useState } from 'react';
import { Copyable } from '../../../shared/health/finding-parts.tsx';
import { useRightDisabledReason } from '../../../shared/stores/disabled-reason.ts';
import { Button } from '../../../shared/ui/controls/button.tsx';
import { useMembersTexts } from './en.ts';
import { Outlook } from './margins.tsx';
import type { MemberStates } from './member-states.ts';
import css from './members.module.css';
import { lineOf, type MemberSwap, planOf, type ReconfigStep } from './plan.ts';
import { StepDialog } from './step-dialog.tsx';

interface StepsProps {
  readonly states: MemberStates;
  readonly change: MemberSwap;
}

/** Lists the steps of a membership change by `reconfig`. The next step is enabled once all members are in sync. */
export function Steps({ states, change }: StepsProps) {
  const t = useMembersTexts();
  const [requested, setRequested] = useState<ReconfigStep['kind'] | null>(null);
  const { configuration, seesAllVoters, inSync, leader } = states;
  const { old, next: joining } = change;
  const steps = planOf(configuration, change, inSync);
  // Never treat `start` (starting the new server) as the next step. Vivarium cannot detect that the server has started
  // until it has become a member.
  const next = steps.find(({ kind, isDone }) => !isDone && kind !== 'start');
  const losesVote = change.isObserver && joining !== null ? joining.id : old;
  const fill = { id: joining?.id ?? 0, ...(old === null ? {} : { old }) };
  return (
    <>
      {losesVote !== null && leader === losesVote ? (
        <p className={`caution ${css.warning}`}>{t('leaderLeaves', { old: losesVote })}</p>
      ) : null}
      <ol className={css.steps}>
        {steps.map((step) => (
          <li key={step.kind} data-testid={`step-${step.kind}`} data-done={step.isDone}>
            <p>{t(`step.${step.kind}`, fill)}</p>
            {step.kind === 'start' && !step.isDone ? (
              <Copyable text={startLines(states, change).join('\n')} />
            ) : null}
            <Outlook step={step} isDone={step.isDone} seesAllVoters={seesAllVoters} />
            {step === next && step.kind !== 'stop' ? (
              <Gate states={states} step={step} old={old} onOpen={() => setRequested(step.kind)} />
            ) : null}
          </li>
        ))}
      </ol>
      {next === undefined || next.kind !== requested ? null : (
        <StepDialog
          title={t(`step.${next.kind}`, fill)}
          step={next}
          version={configuration.version}
          onClose={() => setRequested(null)}
        />
      )}
    </>
  );
}

interface GateProps {
  readonly states: MemberStates;
  readonly step: ReconfigStep;
  readonly old: number | null;
  readonly onOpen: () => void;
}

/** Button that starts the next step, with the reason if it is disabled. */
function Gate({ states: { configuration, seesAllVoters, inSync, views }, step, old, onOpen }: GateProps) {
  const t = useMembersTexts();
  const missing = configuration.servers.map(({ id }) => id).filter((id) => !inSync.has(id) && id !== old);
  const unobserved = missing.filter((id) => !views.has(id));
  const disabledReason = useRightDisabledReason('operate', '/zookeeper/config');
  const isPossible = !seesAllVoters || step.during >= 0;
  return (
    <div className={`row soft ${css.act}`}>
      <Button
        variant="primary"
        disabledReason={disabledReason}
        disabled={missing.length > 0 || !isPossible}
        onClick={onOpen}
      >
        {t('begin')}
      </Button>
      {disabledReason === null ? null : <span>{disabledReason}</span>}
      {isPossible ? null : <span className={css.lost}>{t('stopsWrites')}</span>}
      {missing.length === 0 ? null : <span>{t('waits', { ids: missing.join(', ') })}</span>}
      {unobserved.length === 0 ? null : <span>{t('unobserved', { ids: unobserved.join(', ') })}</span>}
    </div>
  );
}

/** Returns the zoo.cfg lines for a new server: all current members, plus the server itself as an observer. */
function startLines({ configuration }: MemberStates, { next }: MemberSwap): string[] {
  const own = next === null ? [] : [{ ...next, isVoter: false }];
  return [...configuration.servers, ...own].map(lineOf).concat('reconfigEnabled=true');
}
