import type { Finding } from '@vivarium/contract';
import { FindingSubjectLink, PendingLabel, useShortText } from '../../shared/health/finding-parts.tsx';
import { isPendingProblem } from '../../shared/health/findings.ts';
import { Fix } from '../../shared/health/fix-steps.tsx';
import { useHealthTexts } from './en.ts';
import css from './findings.module.css';

interface SymptomsProps {
  readonly cause: Finding;
  readonly symptoms: readonly Finding[];
}

/** Lists the findings that a cause explains, or that a summary consists of. */
export function Symptoms({ cause, symptoms }: SymptomsProps) {
  const t = useHealthTexts();
  const local = useShortText();
  const others = symptoms.filter(({ rule }) => rule !== cause.rule);
  const label = t(others.length === 0 ? 'parts' : 'symptoms');
  return (
    <div className={css.symptoms}>
      <span className="faint">{label}</span>
      <ul className="field" aria-label={label}>
        {symptoms.map((each) => (
          <li key={each.id} data-symptom={each.rule}>
            <strong>{local(each.text)}</strong> <FindingSubjectLink finding={each} />{' '}
            {isPendingProblem(each) ? <PendingLabel problem={each} /> : null}
            <p className="soft">{local(each.evidence)}</p>
            {each.isFixHeld === true ? null : (
              <div>
                <Fix finding={each} />
              </div>
            )}
          </li>
        ))}
      </ul>
      {others.some(({ isFixHeld }) => isFixHeld) ? <p className="label">{t('symptoms.held')}</p> : null}
    </div>
  );
}
