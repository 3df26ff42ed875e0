import { Link } from '@tanstack/react-router';
import type { EnsembleView, VerdictView } from '@vivarium/contract';
import { isDownUnlessRestarted, isPartlySeen } from '@vivarium/timeline';
import { currentEnsemble } from '../../../shared/http/address.ts';
import { useTranslate } from '../../../shared/i18n/language.ts';
import { useShortenNames } from '../../../shared/stores/member-names.ts';
import { Pane } from '../../../shared/ui/layout/pane.tsx';
import { ManualLink } from '../../../shared/ui/links/manual-link.tsx';
import css from './attention.module.css';
import { useAttentionTexts } from './en.ts';
import { startAdvice, weightedAdvice } from './start-advice.ts';

const conn = { conn: currentEnsemble } as const;

interface OutagePaneProps {
  readonly ensemble: EnsembleView;
  readonly verdict: Extract<VerdictView, { kind: 'noQuorum' | 'unreachable' }>;
}

/** Shows the user what to do when the ensemble has no quorum or cannot be reached. */
export function OutagePane({ ensemble, verdict }: OutagePaneProps) {
  const tAttention = useAttentionTexts();
  const shorten = useShortenNames();
  const t = useTranslate();
  const observers = ensemble.members.filter(({ role }) => role === 'observer').map(({ id }) => id);
  const advice =
    verdict.kind === 'noQuorum' && !isPartlySeen(verdict)
      ? verdict.isWeighted
        ? weightedAdvice(ensemble.members, tAttention, t)
        : startAdvice(verdict, observers, tAttention, t)
      : null;
  // If enough voters run, the cause is another, which the findings name.
  if (verdict.kind === 'noQuorum' && advice === null) return null;
  const mayServe = verdict.isUncertain && !isDownUnlessRestarted(verdict, ensemble.members);
  return (
    <Pane
      title={tAttention('todo')}
      className={css.pane}
      end={
        <Link to="/c/$conn/ensemble" params={conn}>
          {tAttention('outage.next')}
        </Link>
      }
    >
      <div className={css.advice}>
        <strong>
          {advice ? shorten(advice.title) : tAttention(mayServe ? 'outage.uncertain' : 'outage.none')}
        </strong>
        {advice === null ? null : (
          <p className="soft">{advice.text + t('between.sentences') + tAttention('outage.sessions')}</p>
        )}
        {mayServe || ensemble.embedded ? null : (
          <p className="soft">
            {tAttention('outage.files')} <ManualLink topic="dataLoss" />
          </p>
        )}
      </div>
    </Pane>
  );
}
