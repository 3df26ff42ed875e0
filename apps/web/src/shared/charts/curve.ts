import { type ScaleLinear, scaleLinear } from 'd3-scale';
import { area as areaShape } from 'd3-shape';
import type { ChartLine } from './charts.ts';
import type { Scale } from './scale.ts';

/** Width reserved for the y-axis labels at the left of each plot, px. */
export const SCALE_PX = 56;

/** Bounds of a chart's plot area within its SVG, px. */
export interface Area {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

/** Returns the function from a value to its y coordinate, px. */
export function yScale({ low, high }: Scale, { top, bottom }: Area): ScaleLinear<number, number> {
  return scaleLinear([low, high], [bottom, top]).clamp(true);
}

/** Returns the function from a time step to the x coordinate of its middle, px. */
export function stepScale(count: number, { left, right }: Area): ScaleLinear<number, number> {
  return scaleLinear([-0.5, Math.max(1, count) - 0.5], [left, right]);
}

/**
 * Returns the SVG paths of a chart line and of the filled area below it. The line breaks only where the member did not
 * answer. It continues where the member merely omitted the metric because nothing happened. An isolated value is a
 * closed path without length, which a round line cap draws as a dot.
 */
export function pathsOf(
  { values, answered }: Pick<ChartLine, 'values' | 'answered'>,
  scale: Scale,
  area: Area,
): { readonly curve: string; readonly ground: string } {
  const steps = [...values.keys()].filter(
    (step) => values[step] !== null || (answered[step] ?? null) === null,
  );
  const [x, y] = [stepScale(values.length, area), yScale(scale, area)];
  const ground = areaShape<number>(x, area.bottom, (step) => y(values[step] ?? 0))
    .defined((step) => values[step] !== null)
    .digits(1);
  return { curve: ground.lineY1().digits(1)(steps) ?? '', ground: ground(steps) ?? '' };
}

/** Merges consecutive indexes into `[from, until]` ranges; `until` is exclusive. */
export function runsOf(steps: readonly number[]): readonly (readonly [number, number])[] {
  const runs: [number, number][] = [];
  for (const step of steps) {
    const last = runs.at(-1);
    if (last?.[1] === step) last[1] = step + 1;
    else runs.push([step, step + 1]);
  }
  return runs;
}
