import { Link } from '@tanstack/react-router';
import type { SeriesPage } from '@vivarium/contract';
import type { ReactNode } from 'react';
import { currentEnsemble } from '../http/address.ts';
import { formatElapsed } from '../i18n/format.ts';
import { useTranslate } from '../i18n/language.ts';
import css from './charts.module.css';
import { useChartTexts } from './en.ts';
import type { TimeAxisMark } from './marks.ts';
import { momentText } from './time-ticks.ts';
import { windowOfPage } from './time-window.ts';

const SIGNS = { election: 'M6 0v12', restart: 'M6 0v12', stall: 'M0 6h12' } as const;
const KINDS = ['election', 'restart', 'stall'] as const;

interface MarkLegendProps {
  readonly page: SeriesPage;
  readonly marks: readonly TimeAxisMark[];
  /** The time at the cursor. If it is set, the nearest mark of each kind is described. */
  readonly atMs?: number;
}

/** Explains, once for a group of charts, the kinds of marks that they show. */
export function MarkLegend({ page, marks, atMs }: MarkLegendProps) {
  const t = useTranslate();
  const tChart = useChartTexts();
  const describe = (mark: TimeAxisMark): ReactNode => {
    const time = momentText(mark.atMs, windowOfPage(page));
    if (mark.kind === 'restart') return `${mark.member} ${time}`;
    if (mark.kind === 'stall') {
      const state = t(`glyph.${mark.state}`).toLowerCase();
      return tChart('stall', { name: mark.member, state, took: formatElapsed(mark.forMs, t) });
    }
    if (mark.failover === null) return time;
    return (
      <Link to="/c/$conn/failover/$id" params={{ conn: currentEnsemble, id: String(mark.failover) }}>
        {time}
      </Link>
    );
  };
  const hasSilence = page.members.some(({ silent }) => silent.length > 0);
  const distance = (mark: TimeAxisMark): number => Math.abs(mark.atMs - (atMs ?? 0));
  const items = KINDS.flatMap((kind) => {
    const [nearest] = marks.filter((mark) => mark.kind === kind).sort((a, b) => distance(a) - distance(b));
    if (kind === 'stall' ? !hasSilence : nearest === undefined) return [];
    return (
      <li key={kind}>
        <svg width="12" height="12" aria-hidden="true">
          <path className={css[kind]} d={SIGNS[kind]} />
        </svg>
        {tChart(`mark.${kind}`)}
        {nearest === undefined || atMs === undefined ? null : (
          <span className={css.value}>{describe(nearest)}</span>
        )}
      </li>
    );
  });
  if (items.length === 0) return null;
  return (
    <ul className={`label ${css.legend}`} aria-label={tChart('marks')}>
      {items}
    </ul>
  );
}
