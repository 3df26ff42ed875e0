import { Link } from '@tanstack/react-router';
import type { EnsembleView } from '@vivarium/contract';
import { useLocalText } from '../../shared/health/finding-parts.tsx';
import { useProblems } from '../../shared/health/findings.ts';
import { currentEnsemble } from '../../shared/http/address.ts';
import { useExplainReason } from '../../shared/i18n/language.ts';
import { useShortenNames } from '../../shared/stores/member-names.ts';
import { StatusIcon } from '../../shared/ui/notes/status.tsx';
import { useEnsembleTexts } from './en.ts';
import css from './ensemble.module.css';
import { isAboutServerLists, memberProblems, reasonSentences } from './reason-sentences.ts';

/** The Health page lists the others. */
const PROBLEMS_MAX = 5;

/** Lists the ensemble's problems. */
export function Reasons({ ensemble }: { readonly ensemble: EnsembleView }) {
  const t = useEnsembleTexts();
  const shorten = useShortenNames();
  const sentences = reasonSentences(ensemble, t, useExplainReason()).map(shorten);
  const problems = memberProblems(useProblems(), ensemble.standing.reasons).slice(0, PROBLEMS_MAX);
  const local = useLocalText();
  if (sentences.length + problems.length === 0) return null;
  return (
    <ul className={css.reasons} aria-label={t('reasons')} data-testid="reasons">
      {sentences.map((sentence) => (
        <li key={sentence}>
          <StatusIcon level="soon" />
          {sentence}
        </li>
      ))}
      {problems.map((problem) => (
        <li key={problem.id}>
          <StatusIcon level={problem.level} />
          <p>
            <Link to="/c/$conn/health" params={{ conn: currentEnsemble }}>
              {shorten(local(problem.text))}
            </Link>
            {isAboutServerLists(problem) ? (
              <span className="soft"> {shorten(local(problem.evidence))}</span>
            ) : null}
          </p>
        </li>
      ))}
    </ul>
  );
}
