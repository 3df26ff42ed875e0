import { useQuery } from '@tanstack/react-query';
import type { MembershipPlan, MembershipQuery } from '@vivarium/contract';
import { useState } from 'react';
import { membershipPlanQuery } from '../../../shared/api/members.ts';
import { Step } from '../../../shared/health/fix-steps.tsx';
import { Button } from '../../../shared/ui/controls/button.tsx';
import { ErrorNote } from '../../../shared/ui/notes/fault-note.tsx';
import { useMembersTexts } from './en.ts';
import { QuorumMarginsNote } from './margins.tsx';
import css from './members.module.css';
import type { MemberSwap } from './plan.ts';
import { Restarts, type RestartsProps } from './restarts.tsx';

interface HandStepsProps extends Omit<RestartsProps, 'addresses' | 'extraVoter'> {
  readonly change: MemberSwap;
}

/** Shows the steps that the server plans for a membership change when `reconfigEnabled` is off. */
export function HandSteps({ change, ...tracking }: HandStepsProps) {
  const t = useMembersTexts();
  // Keep the steps on the page, because following them takes members away and so changes the server's plan.
  const [retained, keep] = useState<MembershipPlan | null>(null);
  const isUnderWay = retained !== null && tracking.since !== undefined;
  const { data: latest, error } = useQuery({ ...membershipPlanQuery(queryOf(change)), enabled: !isUnderWay });
  if (retained === null && latest?.isBlocked === false) keep(latest);
  const plan = retained ?? latest;
  if (plan === undefined)
    return <div className="note">{error === null ? t('hand.planning') : <ErrorNote error={error} />}</div>;
  const { steps, isBlocked, margins } = plan;
  if (isBlocked)
    return steps.map((step) => (
      <div key={step.text.en} className={`caution ${css.warning}`}>
        <Step step={step} />
      </div>
    ));
  const isOutdated = !isUnderWay && JSON.stringify(latest) !== JSON.stringify(plan);
  const stopsBefore = (at: number): boolean =>
    steps.slice(0, at).some(({ action }) => action.kind === 'stop');
  return (
    <>
      <p className="note">{t('byHand')}</p>
      {isOutdated ? (
        <p role="status" className={`caution ${css.warning}`}>
          {t('hand.outdated')} <Button onClick={() => keep(null)}>{t('hand.replan')}</Button>
        </p>
      ) : null}
      <ol className={css.steps}>
        {steps.map((step, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a plan can have the same step twice
          <li key={index}>
            <Step step={step} />
            {step.action.kind === 'restart' ? (
              <>
                {margins === null ? null : <QuorumMarginsNote {...margins} />}
                <Restarts
                  addresses={step.members}
                  extraVoter={change.next?.id ?? (stopsBefore(index) ? null : change.old)}
                  {...tracking}
                />
              </>
            ) : null}
          </li>
        ))}
      </ol>
    </>
  );
}

function queryOf({ old, next }: MemberSwap): MembershipQuery {
  if (next === null) return { id: `${old}` };
  return { id: `${next.id}`, at: next.at, ...(old === null ? {} : { replaces: 'true' }) };
}
