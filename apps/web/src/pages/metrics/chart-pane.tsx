import type { SeriesPage } from '@vivarium/contract';
import { chartTitle } from '../../shared/charts/chart-title.ts';
import type { MetricChartData } from '../../shared/charts/charts.ts';
import { useChartTexts } from '../../shared/charts/en.ts';
import { Legend } from '../../shared/charts/legend.tsx';
import type { TimeAxisMark } from '../../shared/charts/marks.ts';
import { TimeChart } from '../../shared/charts/time-chart.tsx';
import { Pane } from '../../shared/ui/layout/pane.tsx';
import { GrowthNote } from './growth-note.tsx';
import css from './metrics.module.css';
import type { TimeCursor } from './use-time-cursor.ts';

export interface ChartPaneProps {
  readonly chart: MetricChartData;
  readonly page: SeriesPage;
  readonly marks: readonly TimeAxisMark[];
  readonly timeCursor: TimeCursor;
  /** Index of the time step whose values are shown in the legend. */
  readonly step: number;
  readonly leader: number | null;
  readonly onZoomOut: () => void;
}

/** Draws one chart, and below it the values at the time cursor. */
export function ChartPane({ chart, page, marks, timeCursor, step, leader, onZoomOut }: ChartPaneProps) {
  const { stepMs } = page;
  const { lines, kind } = chart;
  const { title, note } = chartTitle(kind.name, page, useChartTexts());
  return (
    <Pane
      title={title}
      caption={kind.name === 'znodes' ? <GrowthNote counts={lines[0]?.values ?? []} stepMs={stepMs} /> : note}
    >
      <div className={css.chart} data-chart={kind.name}>
        <TimeChart
          {...{ chart, page, marks, step }}
          label={title}
          selected={timeCursor.selected}
          onPoint={timeCursor.point}
          onPress={timeCursor.press}
          onRelease={timeCursor.release}
          onLeave={timeCursor.leave}
          onDoubleClick={onZoomOut}
        />
        <Legend {...{ chart, page, step, leader }} />
      </div>
    </Pane>
  );
}
