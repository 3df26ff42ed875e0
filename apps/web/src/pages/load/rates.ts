import type { LoadRate, LoadView } from '@vivarium/contract';
import { escapeInvisible } from '../../shared/path.ts';

/** A client dominates from this share of all requests, and this many a second. */
const SHARE_MIN = 0.5;
const PER_SECOND_MIN = 100;

export type ClientRow = NonNullable<LoadView['clients']>['rows'][number];

/** Returns the client that the page selects by itself, if there is one. */
export function dominantClient(clients: NonNullable<LoadView['clients']>): ClientRow | undefined {
  const [first] = clients.rows;
  const perSecond = first?.requests.perSecond ?? 0;
  return perSecond >= PER_SECOND_MIN && perSecond >= SHARE_MIN * clients.requests.perSecond
    ? first
    : undefined;
}

/** Returns when a rate last rose from less than half its present value; null if that was not seen. */
export function lastRise(
  { perSecond, curve }: LoadRate,
  { fromMs, toMs }: Pick<LoadView, 'fromMs' | 'toMs'>,
): { readonly from: number; readonly atMs: number } | null {
  const index = curve.findLastIndex((rate) => rate !== null && rate < perSecond / 2);
  const low = curve[index];
  if (low === undefined || low === null || (curve[index + 1] ?? null) === null) return null;
  // The step in which the rate rose is a mixture, so take the one before it if that is lower.
  return {
    from: Math.min(low, curve[index - 1] ?? low),
    atMs: fromMs + ((index + 1) * (toMs - fromMs)) / curve.length,
  };
}

/** Returns what is left of `total` without the rows that are shown. */
export function restOf(total: LoadRate, shown: readonly LoadRate[]): LoadRate {
  const less = (all: number, rateOf: (each: LoadRate) => number | null | undefined): number =>
    Math.max(0, all - shown.reduce((sum, each) => sum + (rateOf(each) ?? 0), 0));
  return {
    perSecond: less(total.perSecond, ({ perSecond }) => perSecond),
    curve: total.curve.map((all, index) => (all === null ? null : less(all, ({ curve }) => curve[index]))),
  };
}

/** Formats a rate: `7,484`, `0.3`. A rate above zero is never shown as 0. */
export function formatRate(perSecond: number): string {
  if (perSecond > 0 && perSecond < 0.05) return '<0.1';
  return perSecond.toLocaleString('en', { maximumFractionDigits: perSecond < 10 ? 1 : 0 });
}

export function formatShare(part: number, total: number): string {
  return total === 0 ? '—' : `${Math.round((100 * part) / total)}%`;
}

/** Returns the unbroken runs of a curve, as pairs of an index and a rate. */
export function runsOf(curve: LoadRate['curve']): (readonly [at: number, rate: number])[][] {
  const runs: (readonly [number, number])[][] = [];
  for (const [index, rate] of curve.entries()) {
    if (rate === null) continue;
    if ((curve[index - 1] ?? null) === null) runs.push([]);
    runs.at(-1)?.push([index, rate]);
  }
  return runs;
}

/** Returns the top-level path with the most reads and its share of them, formatted; null if nothing is read. */
export function busiestPath(
  paths: LoadView['paths'],
): { readonly path: string; readonly share: string } | null {
  const [most] = paths?.rows.toSorted((a, b) => b.reads.perSecond - a.reads.perSecond) ?? [];
  if (paths === null || most === undefined || most.reads.perSecond === 0) return null;
  return {
    path: escapeInvisible(most.path),
    share: formatShare(most.reads.perSecond, paths.reads.perSecond),
  };
}
