import type { SeriesPage } from '@vivarium/contract';
import { scaleLinear } from 'd3-scale';
import { type PointerEvent, useMemo } from 'react';
import { useSize } from '../ui/layout/use-size.ts';
import css from './charts.module.css';
import type { ChartLine, MetricChartData } from './charts.ts';
import { type Area, SCALE_PX, stepScale, yScale } from './curve.ts';
import type { TimeAxisMark } from './marks.ts';
import { Plot, strokeOf } from './plot.tsx';
import { scaleOf } from './scale.ts';
import { type TimeWindow, windowOfPage } from './time-window.ts';

const TOP_PX = 8;
/** Room below the plot for the marks of outages and the times. */
const FOOT_PX = 24;

export interface TimeChartProps {
  readonly label: string;
  readonly chart: MetricChartData;
  readonly page: SeriesPage;
  readonly marks: readonly TimeAxisMark[];
  /** Index of the time step at the cursor; null hides the cursor. */
  readonly step: number | null;
  /** The range that is being selected by dragging. */
  readonly selected?: TimeWindow | null;
  readonly onPoint: (ms: number, isPressed: boolean) => void;
  readonly onPress?: (ms: number) => void;
  readonly onRelease?: () => void;
  readonly onLeave?: () => void;
  readonly onDoubleClick?: () => void;
}

/** Draws a metric over time, with its axes and a time cursor. The CSS variable `--plot-height` sets its height. */
export function TimeChart({ label, chart, page, marks, step, selected = null, ...handlers }: TimeChartProps) {
  const { members, count } = page;
  const { lines } = chart;
  const [frame, { width, height }] = useSize<HTMLDivElement>({ width: 430, height: 160 });
  const window = useMemo(() => windowOfPage(page), [page]);
  const scale = useMemo(() => scaleOf(chart), [chart]);
  const area = useMemo<Area>(
    () => ({ left: SCALE_PX, right: width, top: TOP_PX, bottom: height - FOOT_PX }),
    [width, height],
  );
  const silent = useMemo(
    () => [...new Set(members.flatMap((member) => member.silent))].sort((a, b) => a - b),
    [members],
  );
  const xOfMs = useMemo(
    () => scaleLinear([window.fromMs, window.toMs], [area.left, area.right]).clamp(true),
    [area, window],
  );
  const msAt = ({ clientX, currentTarget }: PointerEvent<HTMLElement>): number =>
    xOfMs.invert(clientX - currentTarget.getBoundingClientRect().left);
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: on Metrics, keys move the cursor and zoom too.
    <div
      ref={frame}
      className={`label ${css.plot}`}
      onPointerDown={(event) => {
        if (event.pointerType !== 'mouse' || event.button !== 0) return;
        event.currentTarget.setPointerCapture(event.pointerId);
        handlers.onPress?.(msAt(event));
      }}
      onPointerMove={(event) => handlers.onPoint(msAt(event), event.buttons === 1)}
      onPointerUp={handlers.onRelease}
      onPointerLeave={handlers.onLeave}
      onDoubleClick={handlers.onDoubleClick}
    >
      <svg width={width} height={height} role="img" aria-label={label}>
        <Plot {...{ chart, scale, area, marks, xOfMs, window, silent, count }} />
        {selected === null ? null : (
          <rect
            className={css.selected}
            x={xOfMs(selected.fromMs)}
            y={0}
            width={xOfMs(selected.toMs) - xOfMs(selected.fromMs)}
            height={area.bottom}
          />
        )}
        {step === null ? null : (
          <Cursor
            {...{ lines, step }}
            height={area.bottom}
            x={stepScale(count, area)(step)}
            yOfValue={yScale(scale, area)}
          />
        )}
      </svg>
    </div>
  );
}

interface CursorProps {
  readonly height: number;
  readonly lines: readonly ChartLine[];
  readonly step: number;
  readonly x: number;
  readonly yOfValue: (value: number) => number;
}

function Cursor({ lines, step, x, yOfValue, height }: CursorProps) {
  return (
    <>
      <path className={css.cursor} d={`M${x} 0V${height}`} />
      {lines.map((line, index) => {
        const value = line.values[step] ?? null;
        return value === null ? null : (
          <circle
            key={line.name}
            className={css.dot}
            r={3.5}
            cx={x}
            cy={yOfValue(value)}
            fill={strokeOf(line, index).stroke}
          />
        );
      })}
    </>
  );
}
