import { type MemberSeries, SERIES } from '@vivarium/contract';
import type { Resolution } from './resolution.ts';
import type { RecordedRow } from './ring-file.ts';
import { averageIn, highestIn } from './ring-layout.ts';

/** Converts a member's recorded rows to one series per metric, aggregated to the time steps of a chart. */
export function seriesOf(
  { id, name }: { readonly id: number; readonly name: string },
  rows: readonly RecordedRow[],
  { fromMs, stepMs, count }: Pick<Resolution, 'fromMs' | 'stepMs' | 'count'>,
): MemberSeries {
  const sums = new Float64Array(SERIES.length * count);
  const peaks = new Float64Array(sums.length).fill(Number.NEGATIVE_INFINITY);
  const reported = new Uint32Array(sums.length);
  const silent = new Set<number>();
  for (const { atMs, row } of rows) {
    const step = Math.floor((atMs - fromMs) / stepMs);
    let isSilent = true;
    for (let series = 0; series < SERIES.length; series += 1) {
      const average = averageIn(row, series);
      if (Number.isNaN(average)) continue;
      isSilent = false;
      const index = series * count + step;
      sums[index] = (sums[index] ?? 0) + average;
      reported[index] = (reported[index] ?? 0) + 1;
      peaks[index] = Math.max(peaks[index] ?? 0, highestIn(row, series));
    }
    if (isSilent) silent.add(step);
  }
  const found: MemberSeries = { id, name, silent: [...silent], averages: {}, peaks: {} };
  for (const [series, each] of SERIES.entries()) {
    const places = Array.from({ length: count }, (_, step) => series * count + step);
    if (places.every((index) => reported[index] === 0)) continue;
    const known = (index: number, sum: number): number | null =>
      reported[index] === 0 ? null : rounded(sum);
    const averages = places.map((index) => known(index, (sums[index] ?? 0) / (reported[index] ?? 1)));
    const highest = places.map((index) => known(index, peaks[index] ?? 0));
    found.averages[each] = averages;
    if (highest.some((value, step) => value !== averages[step])) found.peaks[each] = highest;
  }
  return found;
}

/** Rounds to three decimals, which is more than a chart can show. */
function rounded(value: number): number {
  return Math.round(1_000 * value) / 1_000;
}
