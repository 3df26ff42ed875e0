import type { MemberSeries, SeriesPage } from '@vivarium/contract';
import { scaleLinear } from 'd3-scale';
import { type PointerEvent, useMemo } from 'react';
import { Pane } from '../../shared/ui/pane.tsx';
import { useSize } from '../../shared/ui/use-size.ts';
import type { ChartLine, MetricChartData } from './charts.ts';
import { type Area, SCALE_PX, stepScale, yScale } from './curve.ts';
import { useMetricsTexts } from './en.ts';
import { GrowthNote } from './growth-note.tsx';
import { Legend } from './legend.tsx';
import type { TimeAxisMark } from './marks.ts';
import css from './metrics.module.css';
import { Plot, strokeOf } from './plot.tsx';
import { scaleOf } from './scale.ts';
import { TimeAxis } from './time-axis.tsx';
import { momentText } from './time-ticks.ts';
import type { TimeWindow } from './time-window.ts';
import type { TimeHand } from './use-time-hand.ts';

const TOP_PX = 8;
const FOOT_PX = 8;
/** At the chart's cursor, the highest line gets a label if its value exceeds the second highest by this factor. */
const STANDS_OUT = 3;

export interface ChartPaneProps {
  readonly chart: MetricChartData;
  readonly page: SeriesPage;
  readonly window: TimeWindow;
  readonly marks: readonly TimeAxisMark[];
  readonly hand: TimeHand;
  /** Index of the time step whose values are shown in the legend. */
  readonly step: number;
  readonly leader: number | null;
  readonly onZoomOut: () => void;
}

/** Draws one chart, and below it the values at the time cursor. */
export function ChartPane({ chart, page, window, marks, hand, step, leader, onZoomOut }: ChartPaneProps) {
  const { members, count, stepMs } = page;
  const { fromMs, toMs } = window;
  const t = useMetricsTexts();
  const [frame, { width, height }] = useSize<HTMLDivElement>({ width: 430, height: 160 });
  const scale = useMemo(() => scaleOf(chart), [chart]);
  const area = useMemo<Area>(
    () => ({ left: SCALE_PX, right: width, top: TOP_PX, bottom: height - FOOT_PX }),
    [width, height],
  );
  const { lines, kind } = chart;
  const silent = useMemo(() => silentSteps(lines, members), [lines, members]);
  const xOfMs = useMemo(() => scaleLinear([fromMs, toMs], [area.left, area.right]), [area, fromMs, toMs]);
  const msAt = ({ clientX, currentTarget }: PointerEvent<HTMLElement>): number =>
    xOfMs
      .copy()
      .clamp(true)
      .invert(clientX - currentTarget.getBoundingClientRect().left);
  const x = stepScale(count, area)(step);
  const y = yScale(scale, area);
  const { selected } = hand;
  const name = t(`chart.${kind.name}`);
  return (
    <Pane
      title={name}
      caption={kind.name === 'znodes' && <GrowthNote counts={lines[0]?.values ?? []} stepMs={stepMs} />}
      end={<span className={`mono ${css.when}`}>{momentText(fromMs + (step + 0.5) * stepMs, window)}</span>}
    >
      <div className={css.chart} data-chart={kind.name}>
        {/* biome-ignore lint/a11y/noStaticElementInteractions: keys move the cursor and zoom too. */}
        <div
          ref={frame}
          className={css.plot}
          onPointerDown={(event) => {
            if (event.pointerType !== 'mouse' || event.button !== 0) return;
            event.currentTarget.setPointerCapture(event.pointerId);
            hand.press(msAt(event));
          }}
          onPointerMove={(event) => hand.point(msAt(event), event.buttons === 1)}
          onPointerUp={() => hand.release()}
          onDoubleClick={onZoomOut}
        >
          <svg width={width} height={height} role="img" aria-label={name}>
            <Plot {...{ chart, scale, area, marks, xOfMs, silent, count }} />
            {selected === null ? null : (
              <rect
                className={css.selected}
                x={xOfMs(selected.fromMs)}
                y={0}
                width={xOfMs(selected.toMs) - xOfMs(selected.fromMs)}
                height={height}
              />
            )}
            <path className={css.cursor} d={`M${x} 0V${height}`} />
            {lines.map((line, index) => {
              const value = line.values[step] ?? null;
              return value === null ? null : (
                <circle
                  key={line.name}
                  className={css.dot}
                  r={3.5}
                  cx={x}
                  cy={y(value)}
                  fill={strokeOf(line, index).stroke}
                />
              );
            })}
            <Tag {...{ lines, step, x }} yOfValue={y} />
          </svg>
        </div>
        <TimeAxis window={window} marks={marks} />
        <Legend {...{ chart, members, step, leader }} />
      </div>
    </Pane>
  );
}

/**
 * Returns the time steps in which at least one member did not answer. If the chart has a single, aggregated line,
 * returns only the steps in which no member answered.
 */
function silentSteps(lines: readonly ChartLine[], members: readonly MemberSeries[]): readonly number[] {
  if (lines.length === 1) {
    const [first, ...others] = members;
    return (first?.silent ?? []).filter((step) => others.every(({ silent }) => silent.includes(step)));
  }
  return [...new Set(members.flatMap(({ silent }) => silent))].sort((a, b) => a - b);
}

interface TagProps {
  readonly lines: readonly ChartLine[];
  readonly step: number;
  readonly x: number;
  readonly yOfValue: (value: number) => number;
}

/** Labels the highest line at the cursor if it is far above the others. */
function Tag({ lines, step, x, yOfValue }: TagProps) {
  const values = lines
    .map(({ name, values: all }) => ({ name, value: all[step] ?? 0 }))
    .sort((a, b) => b.value - a.value);
  const [highest, next] = values;
  if (highest === undefined || next === undefined || highest.value <= STANDS_OUT * next.value) return null;
  const y = yOfValue(highest.value);
  // Omit the label near the bottom of the plot, where it would cover the other lines.
  if (yOfValue(0) - y < 14) return null;
  const isLeft = x > SCALE_PX + 60;
  return (
    <text className={css.tag} x={x + (isLeft ? -8 : 8)} y={y + 3} textAnchor={isLeft ? 'end' : 'start'}>
      {highest.name}
    </text>
  );
}
