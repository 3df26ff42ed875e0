import { scaleLinear } from 'd3-scale';
import type { MetricChartData, Values } from './charts.ts';

export interface Scale {
  readonly low: number;
  readonly high: number;
  readonly ticks: readonly number[];
}

/**
 * If a metric's limit exceeds the highest plotted value by more than this factor, the limit is shown only as text.
 * Extending the y-axis up to the limit would flatten the curve.
 */
const LIMIT_IN_SIGHT = 6;
/** Minimum distance between two ticks, as a fraction of the chart's height. */
const TICKS_APART = 0.2;
/** Number of intervals between ticks that an axis aims for. */
const STEPS = 2;
const KIB = 1_024;

/** Returns a y-axis scale that covers all values of a chart, with about three ticks. */
export function scaleOf({ kind, lines, limit }: MetricChartData): Scale {
  const values = lines.flatMap((line) => known(line.values));
  const high = Math.max(0, ...values);
  // Sizes are shown in KiB, MiB and so on, so pick ticks that are round in that unit.
  const unit = kind.unit === 'bytes' ? unitOf(high) : 1;
  const isRelative = kind.isRelative === true && values.length > 0;
  const low = isRelative ? Math.min(...values) : 0;
  // The least span keeps the ticks of counts whole, and an almost constant value from looking like a large change.
  const isWhole = kind.unit === 'count' || (kind.unit === 'bytes' && (unit === 1 || !isRelative));
  const span = Math.max(
    high - low,
    high / 100,
    isWhole ? STEPS * unit : isRelative && high > 0 ? 0 : STEPS / 10,
  );
  const axis = scaleLinear([low / unit, (low + span) / unit], [0, 1]).nice(STEPS);
  const ticks = axis.ticks(STEPS).map((tick) => tick * unit);
  const [start = 0, end = 0] = axis.domain().map((value) => value * unit);
  const isLimitSeen = !isRelative && limit !== null && limit > high && limit <= LIMIT_IN_SIGHT * high;
  const top = isLimitSeen ? Math.max(end, 1.12 * limit) : end;
  const isCrowded = (end - start) / (ticks.length - 1) < TICKS_APART * (top - start);
  return { low: start, high: top, ticks: isCrowded ? [start, end] : ticks };
}

function known(values: Values): number[] {
  return values.filter((value) => value !== null);
}

function unitOf(bytes: number): number {
  return KIB ** Math.max(0, Math.floor(Math.log(Math.max(1, bytes)) / Math.log(KIB)));
}
