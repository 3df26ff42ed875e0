import type { QuorumMargins } from '@vivarium/contract';
import { useTranslate } from '../../../shared/i18n/language.ts';
import { useMembersTexts } from './en.ts';
import css from './members.module.css';

interface OutlookProps {
  readonly step: QuorumMargins;
  readonly isDone: boolean;
  /** Whether all voters are monitored. If not, the number of voters that may fail is hidden, as it would be wrong. */
  readonly seesAllVoters: boolean;
}

/** Shows that a step of a membership change is done, or else how many voters may fail during and after the step. */
export function Outlook({ step, isDone, seesAllVoters }: OutlookProps) {
  const t = useMembersTexts();
  if (isDone) return <p className="soft">{`✓ ${t('done')}`}</p>;
  return seesAllVoters ? <QuorumMarginsNote {...step} /> : null;
}

/** Shows how many voters may fail without losing the quorum, during and after one step of a membership change. */
export function QuorumMarginsNote({ during, after, voters }: QuorumMargins) {
  const t = useTranslate();
  const tMembers = useMembersTexts();
  const fill = (n: number) => ({ n, voters });
  return (
    <p className={css.margins} data-lost={during < 0}>
      {during === after
        ? tMembers('throughout', fill(during))
        : `${tMembers('during', fill(during))}${t('between.sentences')}${tMembers('after', fill(after))}`}
    </p>
  );
}
