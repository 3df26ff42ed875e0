import type { FailoverMark, FailoverView } from '@vivarium/contract';
import { memo, useEffect, useRef } from 'react';
import { useExplain, useTranslate } from '../i18n/language.ts';
import { Glyph } from '../ui/glyph.tsx';
import css from './failover-parts.module.css';
import { markGlyph, markSentence, namesOf } from './mark-sentence.ts';

export interface MarkListProps {
  readonly view: FailoverView;
  readonly marks: readonly FailoverMark[];
  /** Sequence number (`n`) of the selected event. */
  readonly current: number | null;
  readonly onChoose?: (n: number) => void;
}

/**
 * Lists the events of a failover, one per line, with the time since the failover began. Memoised, because member
 * updates are frequent.
 */
export const MarkList = memo(function MarkList({ view, marks, current, onChoose }: MarkListProps) {
  const t = useTranslate();
  const explain = useExplain();
  const name = namesOf(view);
  const list = useRef<HTMLOListElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a newly selected line scrolls into view.
  useEffect(() => {
    list.current?.querySelector('[aria-current]')?.scrollIntoView({ block: 'nearest' });
  }, [current]);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: scrolling content must be reachable by keyboard.
    <ol ref={list} className={css.marks} tabIndex={0} aria-label={t('failover.marks')}>
      {marks.map((mark) => (
        <li key={mark.n} className={css.mark} aria-current={mark.n === current ? 'step' : undefined}>
          <span className={`mono ${css.at}`}>{timeOf(mark.tMs)}</span>
          <Glyph kind={markGlyph(mark, view)} size={14} />
          {onChoose === undefined ? (
            <span>{markSentence(mark, name, t, explain)}</span>
          ) : (
            <button type="button" className={css.choose} onClick={() => onChoose(mark.n)}>
              {markSentence(mark, name, t, explain)}
            </button>
          )}
        </li>
      ))}
    </ol>
  );
});

/** Formats the time since the failover began: `+412 ms` below ten seconds, otherwise like `+7:01.534`. */
export function timeOf(tMs: number): string {
  const sign = tMs < 0 ? '−' : '+';
  const ms = Math.round(Math.abs(tMs));
  if (ms < 10_000) return `${sign}${ms.toLocaleString('en')} ms`;
  const two = (n: number) => String(n).padStart(2, '0');
  const s = Math.floor(ms / 1_000);
  const clock =
    s < 3_600
      ? `${Math.floor(s / 60)}:${two(s % 60)}`
      : `${Math.floor(s / 3_600)}:${two(Math.floor(s / 60) % 60)}:${two(s % 60)}`;
  const rest = ms % 1_000;
  return `${sign}${clock}${rest === 0 ? '' : `.${String(rest).padStart(3, '0')}`}`;
}
