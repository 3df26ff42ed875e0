import type { Finding } from '@vivarium/contract';
import { ChevronRight } from 'lucide-react';
import type { ReactNode } from 'react';
import {
  FindingLevelLabel,
  FindingSubjectLink,
  useLocalText,
  useShortText,
} from '../../shared/health/finding-parts.tsx';
import { Fix } from '../../shared/health/fix-steps.tsx';
import { MuteButtons, MutedBy } from '../../shared/health/muting.tsx';
import { formatShortStamp } from '../../shared/i18n/format.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { useShortenNames } from '../../shared/stores/member-names.ts';
import { useStream } from '../../shared/stores/stream-store.ts';
import { ROW_MARK } from '../../shared/ui/list-keys.ts';
import type { MenuItem } from '../../shared/ui/menu.tsx';
import { type FindingGroup, isAboutAll, memberOf, withSubject } from './alike-advice.ts';
import { useHealthTexts } from './en.ts';
import css from './health.module.css';

interface AdviceRowProps {
  readonly row: FindingGroup;
  readonly muting: readonly MenuItem[];
  /** Its symptoms. */
  readonly children: ReactNode;
}

/** Returns the one sentence of a row: about each member, or about the first with the names of the others. */
export function useAdviceText(): (row: FindingGroup) => string {
  const t = useTranslate();
  const tHealth = useHealthTexts();
  const local = useLocalText();
  const shorten = useShortenNames();
  const members = useStream(({ ensemble }) => ensemble?.members.length ?? 0);
  return (row) => {
    const [first, ...others] = row;
    const text = local(first.text);
    if (isAboutAll(row, members)) return withSubject(text, memberOf(first), tHealth('advice.eachMember'));
    const names = others.map(memberOf).join(t('between.items'));
    return shorten(
      others.length === 0 ? text : `${text}${t('between.clauses')}${tHealth('advice.also', { names })}`,
    );
  };
}

/** Shows advice as one line, which opens to its evidence, consequence and fix. */
export function AdviceRow({ row, muting, children }: AdviceRowProps) {
  const t = useHealthTexts();
  const short = useShortText();
  const textOf = useAdviceText();
  const [first] = row;
  const distinct = (keyOf: (finding: Finding) => string): Finding[] => [
    ...new Map(row.map((each) => [keyOf(each), each])).values(),
  ];
  const sinceMs = Math.min(...row.map((each) => each.sinceMs));
  return (
    <details className={css.advice} data-rule={first.rule}>
      <summary {...ROW_MARK}>
        <ChevronRight size={15} className={css.chevron} />
        <FindingLevelLabel level={first.level} />
        <span>{textOf(row)}</span>
      </summary>
      <div className={css.explanation}>
        <dl>
          <div>
            <dt className="label">{t('column.evidence')}</dt>
            {row.map((each) => (
              <dd key={each.id}>
                <FindingSubjectLink finding={each} /> · {short(each.evidence)}
              </dd>
            ))}
            <dd>
              <small>{t('source', { source: short(first.source) })}</small>
            </dd>
          </div>
          <div>
            <dt className="label">{t('column.consequence')}</dt>
            {distinct(({ consequence }) => consequence.en).map(({ id, consequence }) => (
              <dd key={id}>{short(consequence)}</dd>
            ))}
          </div>
          <div>
            <dt className="label">{t('column.fix')}</dt>
            {distinct(({ fix, copy }) => `${fix.en} ${copy}`).map((each) => (
              <dd key={each.id}>
                <Fix finding={each} />
              </dd>
            ))}
          </div>
        </dl>
        {children}
        <div className="row">
          <span className="soft">{t('since', { time: formatShortStamp(sinceMs) })}</span>
          {first.dueMs === null ? null : (
            <span className="soft">{t('due', { time: formatShortStamp(first.dueMs) })}</span>
          )}
          <MuteButtons items={muting} />
        </div>
        <MutedBy finding={first} />
      </div>
    </details>
  );
}
