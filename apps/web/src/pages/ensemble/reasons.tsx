import { Link } from '@tanstack/react-router';
import type { EnsembleView } from '@vivarium/contract';
import { marginOf } from '@vivarium/timeline';
import { TriangleAlert } from 'lucide-react';
import { DataSourceChips } from '../../shared/connection/data-source-chips.tsx';
import { useLocalText } from '../../shared/health/finding-parts.tsx';
import { useProblems } from '../../shared/health/findings.ts';
import { useExplain, useTranslate } from '../../shared/i18n/language.ts';
import { areVotersDisputed } from '../../shared/member/appearance.ts';
import { can } from '../../shared/stores/capabilities.ts';
import { useShorten } from '../../shared/stores/member-names.ts';
import { here } from '../../shared/wire/address.ts';
import { useEnsembleTexts } from './en.ts';
import css from './ensemble.module.css';
import { memberProblems, reasonSentences } from './reason-sentences.ts';

/** The Health page lists the others. */
const PROBLEMS_MAX = 5;

/** Shows how many more voters can fail without losing the quorum, and lists the ensemble's problems. */
export function Reasons({ ensemble }: { readonly ensemble: EnsembleView }) {
  const t = useTranslate();
  const et = useEnsembleTexts();
  const shorten = useShorten();
  const { standing } = ensemble;
  const { verdict } = standing;
  const sentences = reasonSentences(ensemble, et, useExplain()).map(shorten);
  const problems = memberProblems(useProblems()).slice(0, PROBLEMS_MAX);
  const local = useLocalText();
  const isLed = verdict.kind === 'led' || verdict.kind === 'leaderUnseen';
  const margin = marginOf(verdict);
  const none = isLed && verdict.isWeighted ? 'margin.weighted' : 'margin.none';
  return (
    <div className={`heading ${css.reasons}`} data-testid="reasons">
      {!isLed || areVotersDisputed(standing) ? (
        <h1>{t('nav.ensemble')}</h1>
      ) : (
        <h1 data-testid="margin" data-margin={margin}>
          {margin === null ? et('margin.unknown') : et(margin > 0 ? 'margin.some' : none, { n: margin })}
        </h1>
      )}
      {sentences.length + problems.length === 0 ? (
        <span className="soft">
          {verdict.kind === 'led' && can(ensemble, 'memberEvents') ? et('well') : null}
        </span>
      ) : (
        <ul aria-label={et('reasons')}>
          {sentences.map((sentence) => (
            <li key={sentence}>
              <TriangleAlert size={14} />
              {sentence}
            </li>
          ))}
          {problems.map(({ id, text }) => (
            <li key={id}>
              <TriangleAlert size={14} />
              <Link to="/c/$conn/health" params={{ conn: here }}>
                {shorten(local(text))}
              </Link>
            </li>
          ))}
        </ul>
      )}
      <DataSourceChips />
    </div>
  );
}
