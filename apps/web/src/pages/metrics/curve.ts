import type { Line } from './charts.ts';
import type { Scale } from './scale.ts';

/** Bounds of a chart's plot area within its SVG, px. */
export interface Area {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

export function yOf(value: number, { low, high }: Scale, { top, bottom }: Area): number {
  const share = (value - low) / (high - low || 1);
  return bottom - Math.min(1, Math.max(0, share)) * (bottom - top);
}

/** Returns the x coordinate of the middle of a time step, px. */
export function xOf(step: number, count: number, { left, right }: Area): number {
  return left + ((step + 0.5) / Math.max(1, count)) * (right - left);
}

/**
 * Splits a chart line into segments, each a list of time step indexes. A segment ends only where the member did not
 * answer. It continues where the member merely omitted the metric because nothing happened.
 */
export function partsOf({ values, answered }: Pick<Line, 'values' | 'answered'>): readonly number[][] {
  const parts: number[][] = [];
  let isOpen = false;
  for (const [step, value] of values.entries()) {
    if (value === null) {
      if ((answered[step] ?? null) === null) isOpen = false;
      continue;
    }
    if (!isOpen) parts.push([]);
    parts.at(-1)?.push(step);
    isOpen = true;
  }
  return parts;
}

/** Returns the SVG path of a chart line. An isolated value is drawn as a dot. */
export function curveOf(line: Line, scale: Scale, area: Area): string {
  const count = line.values.length;
  const point = (step: number) =>
    `${xOf(step, count, area).toFixed(1)} ${yOf(line.values[step] ?? 0, scale, area).toFixed(1)}`;
  return partsOf(line)
    .map((steps) => (steps.length === 1 ? `M${point(steps[0] ?? 0)}h.1` : `M${steps.map(point).join('L')}`))
    .join('');
}

/** Returns the SVG path of the filled area below a chart line. */
export function groundOf(line: Line, scale: Scale, area: Area): string {
  const count = line.values.length;
  const point = (step: number) =>
    `${xOf(step, count, area).toFixed(1)} ${yOf(line.values[step] ?? 0, scale, area).toFixed(1)}`;
  return partsOf(line)
    .filter((steps) => steps.length > 1)
    .map((steps) => {
      const [first = 0] = steps;
      return `M${xOf(first, count, area).toFixed(1)} ${area.bottom}L${steps.map(point).join('L')}V${area.bottom}z`;
    })
    .join('');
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
