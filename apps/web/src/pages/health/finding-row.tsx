import type { Finding } from '@vivarium/contract';
import { ChevronRight } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import {
  FindingLevelLabel,
  FindingSubjectLink,
  PendingLabel,
  useShortText,
  useSpanText,
} from '../../shared/health/finding-parts.tsx';
import { isPendingProblem } from '../../shared/health/findings.ts';
import { Fix } from '../../shared/health/fix-steps.tsx';
import { MuteButtons, MutedBy } from '../../shared/health/muting.tsx';
import { formatShortStamp } from '../../shared/i18n/format.ts';
import { useClockValue } from '../../shared/stores/clock.ts';
import { ROW_MARK } from '../../shared/ui/keyboard/list-keys.ts';
import type { MenuItem } from '../../shared/ui/overlays/menu.tsx';
import type { FindingGroup } from './alike-advice.ts';
import { useHealthTexts } from './en.ts';
import css from './findings.module.css';
import { useRowText } from './use-row-text.ts';

interface FindingRowProps {
  readonly row: FindingGroup;
  readonly muting: readonly MenuItem[];
  /** Whether the details are shown until the user chooses. */
  readonly isOpenByDefault: boolean;
  /** Its symptoms. */
  readonly children: ReactNode;
}

/** Shows a finding or a pending problem as one line, which opens to its evidence, impact and fix. */
export function FindingRow({ row, muting, isOpenByDefault, children }: FindingRowProps) {
  const textOf = useRowText();
  const [chosen, setChosen] = useState<boolean | null>(null);
  const isOpen = chosen ?? isOpenByDefault;
  const [first] = row;
  const isPending = isPendingProblem(first);
  return (
    <li
      className={css.finding}
      data-level={isPending ? undefined : first.level}
      data-rule={isPending ? undefined : first.rule}
      data-pending-rule={isPending ? first.rule : undefined}
      data-urgent={!isPending && first.level === 'now' && first.mute === null}
    >
      <div className={css.line}>
        <button type="button" {...ROW_MARK} aria-expanded={isOpen} onClick={() => setChosen(!isOpen)}>
          <ChevronRight size={15} className={css.chevron} />
          <FindingLevelLabel level={first.level} isPending={isPending} />
          <span className={css.text}>{textOf(row)}</span>
          {isPending ? <PendingLabel problem={first} /> : null}
          {isPending || first.level === 'advice' ? null : <SeenFor sinceMs={first.sinceMs} />}
        </button>
        {isPending ? null : <MuteButtons items={muting} />}
      </div>
      <div className={css.details} hidden={!isOpen}>
        <Explanation row={row} />
        {children}
        <MutedBy finding={first} />
      </div>
    </li>
  );
}

function SeenFor({ sinceMs }: Pick<Finding, 'sinceMs'>) {
  const t = useHealthTexts();
  const spanText = useSpanText();
  const time = useClockValue((nowMs) => spanText(nowMs - sinceMs));
  return <span className="label">{t('seenFor', { time })}</span>;
}

function Explanation({ row }: Pick<FindingRowProps, 'row'>) {
  const t = useHealthTexts();
  const short = useShortText();
  const [{ source, dueMs, level }] = row;
  const sinceMs = Math.min(...row.map((each) => each.sinceMs));
  const distinct = (keyOf: (finding: Finding) => string): Finding[] => [
    ...new Map(row.map((each) => [keyOf(each), each])).values(),
  ];
  const notes = [
    // The line of a problem already has its age.
    ...(level === 'advice' ? [t('since', { time: formatShortStamp(sinceMs) })] : []),
    ...(dueMs === null ? [] : [t('due', { time: formatShortStamp(dueMs) })]),
  ];
  return (
    <dl>
      <dt title={t('source', { source: short(source) })}>{t('evidence')}</dt>
      {row.map((each) => (
        <dd key={each.id}>
          <FindingSubjectLink finding={each} /> · {short(each.evidence)}
          {each === row.at(-1) ? <span className="label">{notes.map((note) => ` · ${note}`)}</span> : null}
        </dd>
      ))}
      <dt>{t('impact')}</dt>
      {distinct(({ consequence }) => consequence.en).map(({ id, consequence }) => (
        <dd key={id}>{short(consequence)}</dd>
      ))}
      <dt>{t('fix')}</dt>
      {distinct(({ fix, copy }) => `${fix.en} ${copy}`).map((each) => (
        <dd key={each.id}>
          <Fix finding={each} />
        </dd>
      ))}
    </dl>
  );
}
