import type { MemberSeries } from '@vivarium/contract';
import { scaleLinear } from 'd3-scale';
import { type PointerEvent, useMemo } from 'react';
import { useTranslate } from '../../shared/i18n/language.ts';
import { diagramNames } from '../../shared/short-names.ts';
import { useSize } from '../../shared/ui/use-size.ts';
import type { Chart, Line } from './charts.ts';
import { type Area, stepScale, yScale } from './curve.ts';
import { useMetricsTexts } from './en.ts';
import type { Mark } from './marks.ts';
import css from './metrics.module.css';
import { Plot, strokeOf } from './plot.tsx';
import { scaleOf } from './scale.ts';
import type { TimeHand } from './use-time-hand.ts';
import { valueText } from './value-text.ts';

/** Width reserved for the y-axis labels at the left of each plot, px. */
export const SCALE_PX = 62;
const TOP_PX = 27;
const FOOT_PX = 8;
/** At the chart's cursor, the highest line gets a label if its value exceeds the second highest by this factor. */
const STANDS_OUT = 3;

export interface ChartRowProps {
  readonly chart: Chart;
  readonly members: readonly MemberSeries[];
  readonly fromMs: number;
  readonly toMs: number;
  readonly count: number;
  readonly marks: readonly Mark[];
  readonly hand: TimeHand;
  /** Index of the time step whose values are shown beside the chart. */
  readonly step: number;
  readonly leader: number | null;
  readonly onZoomOut: () => void;
}

/** Draws one chart, and next to it the values at the time cursor. */
export function ChartRow(props: ChartRowProps) {
  const { chart, members, fromMs, toMs, count, marks, hand, step, leader, onZoomOut } = props;
  const mt = useMetricsTexts();
  const t = useTranslate();
  const [frame, { width, height }] = useSize<HTMLDivElement>({ width: 430, height: 96 });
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
  const name = mt(`chart.${kind.name}`);
  return (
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
        <h3>{name}</h3>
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
          {lines.map((line, at) => {
            const value = line.values[step] ?? null;
            return value === null ? null : (
              <circle
                key={line.name}
                className={css.dot}
                r={3.5}
                cx={x}
                cy={y(value)}
                fill={strokeOf(at, lines.length === 1).stroke}
              />
            );
          })}
          <Tag {...{ lines, step, x }} yOfValue={y} />
        </svg>
      </div>
      {lines.length === 1 ? (
        <div className={css.one}>
          <Value line={lines[0]} {...{ step, silent }} unitText={(value) => valueText(value, kind.unit, t)} />
        </div>
      ) : (
        <dl className={css.values}>
          {lines.map((line, at) => (
            <div key={line.name}>
              <dt className="mono" data-leads={line.id === leader} title={line.name}>
                <svg width="10" height="4" aria-hidden="true">
                  <path d="M0 2h10" strokeWidth="2" {...strokeOf(at, false)} />
                </svg>
                {diagramNames(lines.map((each) => each.name))[at]}
                {line.id === leader ? <span className="unseen">{mt('leads')}</span> : null}
              </dt>
              <dd>
                <Value
                  line={line}
                  step={step}
                  silent={members.find(({ id }) => id === line.id)?.silent ?? []}
                  unitText={(value) => valueText(value, kind.unit, t)}
                />
              </dd>
            </div>
          ))}
        </dl>
      )}
    </div>
  );
}

/**
 * Returns the time steps in which at least one member did not answer. If the chart has a single, aggregated line,
 * returns only the steps in which no member answered.
 */
function silentSteps(lines: readonly Line[], members: readonly MemberSeries[]): readonly number[] {
  if (lines.length === 1) {
    const [first, ...others] = members;
    return (first?.silent ?? []).filter((step) => others.every(({ silent }) => silent.includes(step)));
  }
  return [...new Set(members.flatMap(({ silent }) => silent))].sort((a, b) => a - b);
}

interface ValueProps {
  readonly line: Line | undefined;
  readonly step: number;
  readonly silent: readonly number[];
  readonly unitText: (value: number) => string;
}

function Value({ line, step, silent, unitText }: ValueProps) {
  const mt = useMetricsTexts();
  const value = line?.values[step] ?? null;
  if (value !== null) return <span className={`mono ${css.value}`}>{unitText(value)}</span>;
  return <span className={css.none}>{silent.includes(step) ? mt('noAnswer') : '–'}</span>;
}

interface TagProps {
  readonly lines: readonly Line[];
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
