import type { Finding } from '@vivarium/contract';
import { FindingLevelLabel, FindingSubjectLink, useShortText } from '../../shared/health/finding-parts.tsx';
import { Fix } from '../../shared/health/fix-steps.tsx';
import { MuteButtons, MutedBy, useMuting } from '../../shared/health/muting.tsx';
import { formatShortStamp } from '../../shared/i18n/format.ts';
import type { Column } from '../../shared/ui/table/table.tsx';
import { useHealthTexts } from './en.ts';

/** Returns the columns of the findings, their row menu, and the failure of the last attempt to unmute one. */
export function useFindingColumns(onMute: (finding: Finding) => void) {
  const t = useHealthTexts();
  const short = useShortText();
  const { muting, fault } = useMuting(onMute);
  const what = (finding: Finding) => {
    const { level, sinceMs, dueMs } = finding;
    return (
      <>
        <h3>{short(finding.text)}</h3>
        <FindingSubjectLink finding={finding} />
        <div className="row">
          <FindingLevelLabel level={level} />
          <span className="soft">
            {dueMs === null
              ? t('since', { time: formatShortStamp(sinceMs) })
              : t('due', { time: formatShortStamp(dueMs) })}
          </span>
          <MuteButtons items={muting(finding)} />
        </div>
        <MutedBy finding={finding} />
      </>
    );
  };
  const columns: Column<Finding>[] = [
    { head: t('column.finding'), fit: 'wrap', cell: what },
    {
      head: t('column.evidence'),
      fit: 'wrap',
      cell: ({ evidence, source }) => (
        <>
          {short(evidence)}
          <small>{t('source', { source: short(source) })}</small>
        </>
      ),
    },
    { head: t('column.consequence'), fit: 'wrap', cell: ({ consequence }) => short(consequence) },
    {
      head: t('column.fix'),
      fit: 'wrap',
      cell: (finding) => <Fix finding={finding} />,
    },
  ];
  return { columns, menu: muting, fault };
}
