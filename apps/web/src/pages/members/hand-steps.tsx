import { useQuery } from '@tanstack/react-query';
import type { MembershipQuery } from '@vivarium/contract';
import { membershipPlanQuery } from '../../shared/api/members.ts';
import { Step } from '../../shared/health/fix-steps.tsx';
import { FaultNote } from '../../shared/ui/fault-note.tsx';
import { faultOf } from '../../shared/wire/fault.ts';
import { useMembersTexts } from './en.ts';
import { Margins } from './margins.tsx';
import css from './members.module.css';
import { type Change, restartMargins } from './plan.ts';
import { Restarts, type RestartsProps } from './restarts.tsx';

interface HandStepsProps extends Omit<RestartsProps, 'addresses' | 'extraVoter'> {
  readonly change: Change;
}

/** Shows the steps that the server plans for a membership change when `reconfigEnabled` is off. */
export function HandSteps({ change, ...tracking }: HandStepsProps) {
  const mt = useMembersTexts();
  const { data, error } = useQuery(membershipPlanQuery(queryOf(change)));
  const steps = data?.steps ?? [];
  const [first] = steps;
  if (first === undefined)
    return (
      <div className={css.note}>
        {error === null ? mt('hand.planning') : <FaultNote fault={faultOf(error)} />}
      </div>
    );
  if (steps.length === 1)
    return (
      <div className={css.warning}>
        <Step step={first} />
      </div>
    );
  const { servers } = tracking.states.configuration;
  const stopsBefore = (at: number): boolean =>
    steps.slice(0, at).some(({ action }) => action.kind === 'stop');
  return (
    <>
      <p className={css.note}>{mt('byHand')}</p>
      <ol className={css.steps}>
        {steps.map((step, at) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a plan can have the same step twice
          <li key={at}>
            <Step step={step} />
            {step.action.kind === 'restart' ? (
              <>
                <Margins {...restartMargins(servers, change, stopsBefore(at))} />
                <Restarts
                  addresses={step.members}
                  extraVoter={change.next?.id ?? (stopsBefore(at) ? null : change.old)}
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

function queryOf({ old, next }: Change): MembershipQuery {
  if (next === null) return { id: `${old}` };
  return { id: `${next.id}`, at: next.at, ...(old === null ? {} : { replaces: 'true' }) };
}
