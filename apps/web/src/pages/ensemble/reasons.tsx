import { Link } from '@tanstack/react-router';
import type { EnsembleView } from '@vivarium/contract';
import { marginOf } from '@vivarium/timeline';
import { TriangleAlert } from 'lucide-react';
import { useLocalText } from '../../shared/health/finding-parts.tsx';
import { useProblems } from '../../shared/health/findings.ts';
import { currentEnsemble } from '../../shared/http/address.ts';
import { useExplainReason, useTranslate } from '../../shared/i18n/language.ts';
import { areVotersDisputed, nameOfMember } from '../../shared/member/appearance.ts';
import { useShortenNames } from '../../shared/stores/member-names.ts';
import { useEnsembleTexts } from './en.ts';
import css from './ensemble.module.css';
import { memberProblems, quorumSentence, reasonSentences } from './reason-sentences.ts';

/** The Health page lists the others. */
const PROBLEMS_MAX = 5;

/** Heads the page with how many more voters can fail without losing the quorum. */
export function Margin({ ensemble }: { readonly ensemble: EnsembleView }) {
  const t = useTranslate();
  const tEnsemble = useEnsembleTexts();
  const { standing } = ensemble;
  const { verdict } = standing;
  const isLed = verdict.kind === 'led' || verdict.kind === 'leaderUnseen';
  const margin = marginOf(verdict);
  const none = isLed && verdict.isWeighted ? 'margin.weighted' : 'margin.none';
  const doubted = ensemble.members.find(({ isDoubted }) => isDoubted);
  const unknown = doubted
    ? tEnsemble('margin.doubted', { name: nameOfMember(ensemble, doubted.id) })
    : tEnsemble('margin.unknown');
  return (
    <div className="heading">
      {!isLed || areVotersDisputed(standing) ? (
        <h1>{quorumSentence(ensemble, tEnsemble) ?? t('nav.ensemble')}</h1>
      ) : (
        <h1 data-testid="margin" data-margin={margin}>
          {margin === null ? unknown : tEnsemble(margin > 0 ? 'margin.some' : none, { n: margin })}
        </h1>
      )}
    </div>
  );
}

/** Lists the ensemble's problems. */
export function Reasons({ ensemble }: { readonly ensemble: EnsembleView }) {
  const t = useEnsembleTexts();
  const shorten = useShortenNames();
  const sentences = reasonSentences(ensemble, t, useExplainReason()).map(shorten);
  const problems = memberProblems(useProblems()).slice(0, PROBLEMS_MAX);
  const local = useLocalText();
  if (sentences.length + problems.length === 0) return null;
  return (
    <ul className={css.reasons} aria-label={t('reasons')} data-testid="reasons">
      {sentences.map((sentence) => (
        <li key={sentence}>
          <TriangleAlert size={14} />
          {sentence}
        </li>
      ))}
      {problems.map(({ id, text }) => (
        <li key={id}>
          <TriangleAlert size={14} />
          <Link to="/c/$conn/health" params={{ conn: currentEnsemble }}>
            {shorten(local(text))}
          </Link>
        </li>
      ))}
    </ul>
  );
}
