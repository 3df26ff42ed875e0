import type { FailoverMark, FailoverView } from '@vivarium/contract';
import { memo, useEffect, useRef } from 'react';
import { markGlyph, markSentence, namesOf } from '../../shared/failover/mark-sentence.ts';
import { twoDigits } from '../../shared/i18n/format.ts';
import { useExplainReason, useTranslate } from '../../shared/i18n/language.ts';
import { Glyph } from '../../shared/ui/notes/glyph.tsx';
import { Table } from '../../shared/ui/table/table.tsx';
import { useFailoverTexts } from './en.ts';
import css from './failover.module.css';

export interface MarkListProps {
  readonly view: FailoverView;
  readonly marks: readonly FailoverMark[];
  /** Sequence number (`n`) of the selected event. */
  readonly current: number | null;
  readonly onChoose: (mark: FailoverMark) => void;
}

/**
 * Lists the events of a failover, one per line, with the time since the failover began. Memoised, because member
 * updates are frequent.
 */
export const MarkList = memo(function MarkList({ view, marks, current, onChoose }: MarkListProps) {
  const t = useTranslate();
  const tFailover = useFailoverTexts();
  const explain = useExplainReason();
  const name = namesOf(view);
  const list = useRef<HTMLDivElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a newly selected line scrolls into view.
  useEffect(() => {
    list.current?.querySelector('[aria-current]')?.scrollIntoView({ block: 'nearest' });
  }, [current]);
  return (
    <div ref={list} className={css.marks}>
      <Table
        label={t('failover.marks')}
        rows={marks}
        rowKey={({ n }) => n}
        current={current}
        onOpen={onChoose}
        isHeadUnseen
        columns={[
          {
            head: tFailover('column.time'),
            cell: ({ tMs }) => timeOf(tMs),
            variant: 'number',
            className: css.at,
          },
          {
            head: t('failover.marks'),
            fit: 'wrap',
            cell: (mark) => (
              <span className={css.mark}>
                <Glyph kind={markGlyph(mark)} size={14} />
                {markSentence(mark, name, t, explain)}
              </span>
            ),
          },
        ]}
      />
    </div>
  );
});

/** Formats the time since the failover began: `+412 ms` below ten seconds, otherwise like `+7:01.534`. */
export function timeOf(tMs: number): string {
  const sign = tMs < 0 ? '−' : '+';
  const ms = Math.round(Math.abs(tMs));
  if (ms < 10_000) return `${sign}${ms.toLocaleString('en')} ms`;
  const s = Math.floor(ms / 1_000);
  const clock =
    s < 3_600
      ? `${Math.floor(s / 60)}:${twoDigits(s % 60)}`
      : `${Math.floor(s / 3_600)}:${twoDigits(Math.floor(s / 60) % 60)}:${twoDigits(s % 60)}`;
  const rest = ms % 1_000;
  return `${sign}${clock}${rest === 0 ? '' : `.${String(rest).padStart(3, '0')}`}`;
}
