import type { MemberSeries, SeriesName, SeriesPage } from '@vivarium/contract';
import { shortNameIn } from '../short-names.ts';
import { CHARTS, type ChartKind, type ChartName } from './chart-kinds.ts';

export type Values = readonly (number | null)[];

/** A line of a chart: a member, or the whole ensemble. */
export interface ChartLine {
  readonly id: number | null;
  readonly name: string;
  readonly values: Values;
  /** Non-null for each time step in which the member responded, even if it did not report this metric. */
  readonly answered: Values;
}

export interface MetricChartData {
  readonly kind: ChartKind;
  readonly lines: readonly ChartLine[];
  readonly limit: number | null;
}

/** Returns the charts that have data. `thresholds` has the limit of each health rule. */
export function chartsOf(
  page: SeriesPage,
  isAggregated: boolean,
  thresholds: Readonly<Record<string, number | undefined>> = {},
): readonly MetricChartData[] {
  const recorded = CHARTS.filter(({ name }) =>
    page.members.some(({ averages }) => averages[name] !== undefined),
  );
  return recorded.map((kind) => ({
    kind,
    lines: buildChartLines(page, kind, isAggregated),
    limit: kind.rule === undefined ? limitOf(page, kind) : (thresholds[kind.rule] ?? null),
  }));
}

/** Returns the chart of one metric, with one line for all members of `page`. */
export function chartOf(page: SeriesPage, name: ChartName): MetricChartData {
  const kind = CHARTS.find((each) => each.name === name) as ChartKind;
  return { kind, lines: buildChartLines(page, kind, true), limit: limitOf(page, kind) };
}

function buildChartLines(
  { members }: SeriesPage,
  kind: ChartKind,
  isAggregated: boolean,
): readonly ChartLine[] {
  const { name, isShared } = kind;
  if (isShared !== true && !isAggregated)
    return members.map((member) => ({
      id: member.id,
      name: shortNameIn(members, member.id),
      values: valuesOf(member, name, kind.isPeak) ?? [],
      answered: member.averages.outstanding ?? [],
    }));
  const values = joinedValues(members, name, kind.join, kind.isPeak);
  const answered = joinedValues(members, 'outstanding', 'highest');
  return [{ id: null, name: '', values, answered }];
}

/** Returns a member's averages or peaks for a metric. The server omits the peaks if they equal the averages. */
function valuesOf({ averages, peaks }: MemberSeries, name: SeriesName, isPeak = false): Values | undefined {
  return isPeak ? (peaks[name] ?? averages[name]) : averages[name];
}

/** Aggregates the members' values for each step; null for steps in which no member has a value. */
function joinedValues(
  members: readonly MemberSeries[],
  name: SeriesName,
  join: ChartKind['join'],
  isPeak = false,
): Values {
  const lists = members.map((member) => valuesOf(member, name, isPeak)).filter((list) => list !== undefined);
  return (lists[0] ?? []).map((_, index) => {
    const values = lists.map((list) => list[index] ?? null).filter((value) => value !== null);
    if (values.length === 0) return null;
    if (join === 'highest') return Math.max(...values);
    const sum = values.reduce((total, value) => total + value, 0);
    return join === 'sum' ? sum : sum / values.length;
  });
}

/** Returns the limit of a chart's metric: a constant, or else the lowest limit that any member last reported. */
function limitOf({ members }: SeriesPage, { limit }: ChartKind): number | null {
  if (limit === undefined || typeof limit === 'number') return limit ?? null;
  const limits = members.map((member) => lastOf(member.averages[limit])).filter((value) => value !== null);
  return limits.length === 0 ? null : Math.min(...limits);
}

/** Returns the change between the first and the last known value, and the steps between them; null without two values. */
export function changeOf(values: Values): { readonly by: number; readonly steps: number } | null {
  const first = values.findIndex((value) => value !== null);
  const last = values.findLastIndex((value) => value !== null);
  if (first === last) return null;
  return { by: Math.round((values[last] ?? 0) - (values[first] ?? 0)), steps: last - first };
}

/** Returns the newest value that is known. */
export function lastOf(values: Values | undefined): number | null {
  return values?.findLast((value) => value !== null) ?? null;
}
