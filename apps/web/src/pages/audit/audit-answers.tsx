import type { AuditRecord } from '@vivarium/contract';
import { formatCount, formatStamp } from '../../shared/i18n/format.ts';
import { most } from '../../shared/most.ts';
import { AnswerList, answersCss } from '../../shared/ui/answer-list.tsx';
import { Name } from '../../shared/ui/name.tsx';
import { Pane } from '../../shared/ui/pane.tsx';
import { Table } from '../../shared/ui/table/table.tsx';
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
  const counts = new Map<string, number>();
  for (const { who } of records) counts.set(who, (counts.get(who) ?? 0) + 1);
  const actors = most(counts);
  const failures = records.filter(({ outcome }) => outcome !== null && outcome !== 'ok').slice(0, FAILURES);
  return (
    <div className={answersCss} data-testid="audit-answers">
      <AnswerList
        title={at('most')}
        caption={at('most.of', { n: records.length })}
        none={at('none')}
        rows={actors.map(({ name, count }) => ({
          name,
          role: name,
          share: count / (actors[0]?.count ?? 1),
          onPick: () => onActor(name),
          figure: formatCount(count),
        }))}
      />
      <Pane title={at('failures')}>
        <Table
          label={at('failures')}
          isHeadUnseen
          rows={failures}
          rowKey={({ seq }) => seq}
          empty={at('failures.none')}
          onOpen={({ seq }) => onChoose(String(seq))}
          columns={[
            {
              head: at('what'),
              look: 'mono',
              fit: 'fill',
              className: css.failure,
              cell: ({ op, path }) => (
                <>
                  <div>{op}</div>
                  {path === null ? null : <Name of={path} />}
                </>
              ),
            },
            {
              head: at('outcome'),
              cell: (record) => (
                <>
                  <Outcome record={record} />
                  <div className="label">{formatStamp(Date.parse(record.at))}</div>
                </>
              ),
            },
          ]}
        />
      </Pane>
    </div>
  );
}
