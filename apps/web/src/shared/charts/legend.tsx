import { diagramNames } from '@vivarium/base';
import type { SeriesPage } from '@vivarium/contract';
import { useTranslate } from '../i18n/language.ts';
import { Glyph } from '../ui/notes/glyph.tsx';
import { StatusIcon } from '../ui/notes/status.tsx';
import css from './charts.module.css';
import type { ChartLine, MetricChartData } from './charts.ts';
import { useChartTexts } from './en.ts';
import { stallState } from './marks.ts';
import { strokeOf } from './plot.tsx';
import { valueText } from './value-text.ts';

interface LegendProps {
  readonly chart: MetricChartData;
  readonly page: SeriesPage;
  readonly step: number;
  readonly leader: number | null;
}

/** Names the lines of a chart, each with its value at the time cursor. */
export function Legend({ chart: { lines, kind }, page, step, leader }: LegendProps) {
  const tChart = useChartTexts();
  const t = useTranslate();
  const names = diagramNames(lines.map(({ name }) => name));
  const membersOf = (line: ChartLine) => page.members.filter(({ id }) => line.id === null || id === line.id);
  const isSilent = (line: ChartLine): boolean => membersOf(line).every(({ silent }) => silent.includes(step));
  const stateText = (line: ChartLine): string => {
    const fromMs = page.fromMs + step * page.stepMs;
    const spans = membersOf(line).flatMap(({ states = [] }) => states);
    return t(`glyph.${stallState(spans, fromMs, fromMs + page.stepMs)}`).toLowerCase();
  };
  return (
    <dl className={`label ${css.legend}`}>
      {lines.map((line, index) => {
        const value = line.values[step] ?? null;
        const leads = leader !== null && line.id === leader;
        return (
          <div key={line.name}>
            <dt data-leads={leads} title={leads ? `${line.name} · ${tChart('leads')}` : line.name}>
              <svg width="14" height="4" aria-hidden="true">
                <path d="M0 2h14" strokeWidth="4" {...strokeOf(line, index)} />
              </svg>
              <span className="cut">{line.id === null ? tChart('ensemble') : names[index]}</span>
              {leads ? <Glyph kind="leader" size={11} /> : null}
              {leads ? <span className="unseen">{tChart('leads')}</span> : null}
            </dt>
            {value === null ? (
              <dd>{isSilent(line) ? stateText(line) : '–'}</dd>
            ) : (
              <dd className={css.value} title={isSilent(line) ? tChart('stalled') : undefined}>
                {valueText(value, kind.unit, t)}
                {isSilent(line) ? <StatusIcon level="now" label={tChart('stalled')} /> : null}
              </dd>
            )}
          </div>
        );
      })}
    </dl>
  );
}
