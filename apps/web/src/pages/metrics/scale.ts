import type { Chart, Values } from './charts.ts';

export interface Scale {
  readonly low: number;
  readonly high: number;
  readonly ticks: readonly number[];
}

/** Allowed intervals between axis ticks, before scaling by a power of ten: 15 stands for 1.5, 15, 150 and so on. */
const NICE = [10, 15, 20, 25, 30, 40, 50, 75, 100];
/**
 * If a metric's limit exceeds the highest plotted value by more than this factor, the limit is shown only as text.
 * Extending the y-axis up to the limit would flatten the curve.
 */
const LIMIT_IN_SIGHT = 6;
/** Minimum distance between two ticks, as a fraction of the chart's height. */
const TICKS_APART = 0.2;
const KIB = 1_024;

/** Returns a y-axis scale that covers all values of a chart, with about three ticks. */
export function scaleOf({ kind, lines, limit }: Chart): Scale {
  const values = lines.flatMap((line) => known(line.values));
  const high = Math.max(0, ...values);
  // Sizes are shown in KiB, MiB and so on, so pick ticks that are round in that unit.
  const unit = kind.unit === 'bytes' ? unitOf(high) : 1;
  const isWhole = kind.unit === 'count' || kind.unit === 'bytes';
  const least = isWhole ? unit : unit / 10;
  if (kind.isRelative === true && values.length > 0) {
    const low = Math.min(...values);
    const step = unit * niceStep(Math.max((high - low) / 2, high / 200) / unit, isWhole && unit === 1);
    const start = Math.floor(low / step) * step;
    const count = Math.max(2, Math.ceil((high - start) / step));
    const ticks = Array.from({ length: count + 1 }, (_, at) => start + at * step);
    return { low: start, high: start + count * step, ticks };
  }
  const step = unit * niceStep(Math.max(high / 2, least) / unit, isWhole && unit === 1);
  const isLimitSeen = limit !== null && limit > high && limit <= LIMIT_IN_SIGHT * high;
  const top = isLimitSeen ? Math.max(2 * step, 1.12 * limit) : 2 * step;
  const ticks = step / top < TICKS_APART ? [0, 2 * step] : [0, step, 2 * step];
  return { low: 0, high: top, ticks };
}

function known(values: Values): number[] {
  return values.filter((value) => value !== null);
}

function niceStep(least: number, isWhole: boolean): number {
  const power = 10 ** Math.floor(Math.log10(least));
  const step = ((NICE.find((nice) => (nice / 10) * power >= least * 0.999) ?? 100) / 10) * power;
  return isWhole ? Math.max(1, Math.ceil(step)) : step;
}

function unitOf(bytes: number): number {
  return KIB ** Math.max(0, Math.floor(Math.log(Math.max(1, bytes)) / Math.log(KIB)));
}
