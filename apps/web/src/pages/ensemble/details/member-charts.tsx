import type { EnsembleView, MemberView, SeriesPage } from '@vivarium/contract';
import { useMemo, useState } from 'react';
import { chartTitle } from '../../../shared/charts/chart-title.ts';
import { chartOf } from '../../../shared/charts/charts.ts';
import { useChartTexts } from '../../../shared/charts/en.ts';
import { MarkLegend } from '../../../shared/charts/mark-legend.tsx';
import { marksOf } from '../../../shared/charts/marks.ts';
import { TimeChart } from '../../../shared/charts/time-chart.tsx';
import { momentText } from '../../../shared/charts/time-ticks.ts';
import { windowOfPage } from '../../../shared/charts/time-window.ts';
import { latencyMetricOf, pageOfMember, useLastHourError } from '../../../shared/charts/trend.ts';
import { valueText } from '../../../shared/charts/value-text.ts';
import { useTranslate } from '../../../shared/i18n/language.ts';
import { ErrorNote } from '../../../shared/ui/notes/fault-note.tsx';
import { UnknownValue } from '../../../shared/ui/table/table.tsx';
import { useEnsembleTexts } from '../en.ts';
import { currentValue } from '../member-trends.tsx';
import css from './details.module.css';

interface MemberChartsProps {
  readonly ensemble: EnsembleView;
  readonly member: MemberView;
  readonly lastHour: SeriesPage | undefined;
}

/** Charts a member's request rate and latency, with their current values or those under the pointer. */
export function MemberCharts({ ensemble: { failovers }, member, lastHour }: MemberChartsProps) {
  const t = useTranslate();
  const tChart = useChartTexts();
  const [pointerMs, setPointerMs] = useState<number | null>(null);
  const shown = useMemo(() => {
    if (lastHour === undefined) return null;
    const page = pageOfMember(lastHour, member.id);
    const names = ['packetsReceivedPerSecond', latencyMetricOf(lastHour)] as const;
    // Elections show only in the series of all members.
    const marks = [
      ...marksOf(lastHour, failovers).filter(({ kind }) => kind === 'election'),
      ...marksOf(page, failovers).filter(({ kind }) => kind !== 'election'),
    ];
    return { page, marks, charts: names.map((name) => chartOf(page, name)) };
  }, [lastHour, member.id, failovers]);
  if (shown === null) return <NoCharts />;
  const { page, marks, charts } = shown;
  const step =
    pointerMs === null ? null : Math.min(page.count - 1, Math.floor((pointerMs - page.fromMs) / page.stepMs));
  return (
    <div className={css.charts}>
      {charts.map((chart) => {
        const { name, unit } = chart.kind;
        const { title, note } = chartTitle(name, lastHour, tChart);
        const value = step === null ? currentValue(lastHour, member, name) : chart.lines[0]?.values[step];
        return (
          <figure key={name} data-chart={name}>
            <figcaption className="row">
              <span className="soft" title={note}>
                {title}
              </span>
              {pointerMs === null ? null : (
                <span className="mono">{momentText(pointerMs, windowOfPage(page))}</span>
              )}
              <b className="mono">{value == null ? <UnknownValue /> : valueText(value, unit, t)}</b>
            </figcaption>
            <TimeChart
              {...{ chart, page, marks, step }}
              label={title}
              onPoint={setPointerMs}
              onLeave={() => setPointerMs(null)}
            />
          </figure>
        );
      })}
      <MarkLegend page={page} marks={marks} />
    </div>
  );
}

/** Says why there are no metrics to chart. */
function NoCharts() {
  const t = useEnsembleTexts();
  const error = useLastHourError();
  if (error === null) return <p className={`soft ${css.charts}`}>{t('charts.waiting')}</p>;
  return (
    <div>
      <ErrorNote error={error} />
    </div>
  );
}
