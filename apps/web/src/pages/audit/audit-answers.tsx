import type { AuditRecord } from '@vivarium/contract';
import { formatCount, formatStamp } from '../../shared/i18n/format.ts';
import { useLanguage } from '../../shared/i18n/language.ts';
import { most } from '../../shared/most.ts';
import { visible } from '../../shared/path.ts';
import { AnswerList, AnswerRow, answersCss } from '../../shared/ui/answer-list.tsx';
import { Pane } from '../../shared/ui/pane.tsx';
import css from './audit.module.css';
import { Outcome } from './audit-table.tsx';
import { useAuditTexts } from './en.ts';

const FAILURES = 6;

export interface AuditAnswersProps {
  /** The listed records, newest first. */
  readonly records: readonly AuditRecord[];
  readonly onActor: (who: string) => void;
  readonly onChoose: (seq: string) => void;
}

/** Summary shown while no record is selected: the most active users and the latest failures. */
export function AuditAnswers({ records, onActor, onChoose }: AuditAnswersProps) {
  const at = useAuditTexts();
  const language = useLanguage();
  const counts = new Map<string, number>();
  for (const { who } of records) counts.set(who, (counts.get(who) ?? 0) + 1);
  const actors = most(counts);
  const failures = records.filter(({ outcome }) => outcome !== null && outcome !== 'ok').slice(0, FAILURES);
  return (
    <div className={answersCss} data-testid="audit-answers">
      <AnswerList title={at('most')} caption={at('most.of', { n: records.length })} none={at('none')}>
        {actors.map(({ name, count }) => (
          <AnswerRow
            key={name}
            name={name}
            role={name}
            share={count / (actors[0]?.count ?? 1)}
            onPick={() => onActor(name)}
          >
            {formatCount(count, language)}
          </AnswerRow>
        ))}
      </AnswerList>
      <Pane title={at('failures')}>
        {failures.length === 0 ? (
          <p className={css.note}>{at('failures.none')}</p>
        ) : (
          <ul className={css.failures}>
            {failures.map(({ seq, at: time, op, path, outcome }) => (
              <li key={seq}>
                <button type="button" onClick={() => onChoose(String(seq))}>
                  <span className="mono">{op}</span>
                  <Outcome record={{ outcome }} at={at} />
                  <span className={`mono ${css.where}`}>{path === null ? '' : visible(path)}</span>
                  <span className="label">{formatStamp(Date.parse(time))}</span>
                </button>
              </li>
            ))}
          </ul>
        )}
      </Pane>
    </div>
  );
}
