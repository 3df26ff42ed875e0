import type { SeriesPage } from '@vivarium/contract';
import css from './charts.module.css';
import { useChartTexts } from './en.ts';
import type { TimeAxisMark } from './marks.ts';

const SIGNS = { election: 'M6 0v12', restart: 'M6 0v12', stall: 'M0 6h12' } as const;
const KINDS = ['election', 'restart', 'stall'] as const;

interface MarkLegendProps {
  readonly page: SeriesPage;
  readonly marks: readonly TimeAxisMark[];
}

/** Explains, once for a group of charts, the kinds of marks that they show. */
export function MarkLegend({ page, marks }: MarkLegendProps) {
  const tChart = useChartTexts();
  const hasSilence = page.members.some(({ silent }) => silent.length > 0);
  const items = KINDS.flatMap((kind) => {
    if (kind === 'stall' ? !hasSilence : !marks.some((mark) => mark.kind === kind)) return [];
    return (
      <li key={kind}>
        <svg width="12" height="12" aria-hidden="true">
          <path className={css[kind]} d={SIGNS[kind]} />
        </svg>
        {tChart(`mark.${kind}`)}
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
