import { shortNameIn } from '@vivarium/base';
import type { MemberSeries, SeriesName, SeriesPage, StateSpan } from '@vivarium/contract';
import { CHARTS, type ChartKind, type ChartName } from './chart-kinds.ts';
import { SAMPLE_MS } from './time-window.ts';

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

function buildChartLines(page: SeriesPage, kind: ChartKind, isAggregated: boolean): readonly ChartLine[] {
  const { members } = page;
  const { name, isShared } = kind;
  if (isShared !== true && !isAggregated)
    return members.map((member) => ({
      id: member.id,
      name: shortNameIn(members, member.id),
      values: valuesOf(member, name, kind.isPeak) ?? [],
      answered: member.averages.outstanding ?? [],
    }));
  // The members reach their peaks at different times, so a total is made of averages.
  const values =
    kind.join === 'sum' && members.length > 1
      ? totalValues(page, name)
      : joinedValues(members, name, kind.join, kind.isPeak);
  const answered = joinedValues(members, 'outstanding', 'highest');
  const { weight } = kind;
  const weighted = values.map(
    (value, step) => (weight && weightedAverage(members, name, weight, step)) ?? value,
  );
  return [{ id: null, name: '', values: weighted, answered }];
}

/** Returns the average of a step in which each member counts by its `weight`; null if no member has one. */
function weightedAverage(
  members: readonly MemberSeries[],
  name: SeriesName,
  weight: SeriesName,
  step: number,
): number | null {
  let [sum, total] = [0, 0];
  for (const { averages } of members) {
    const value = averages[name]?.[step] ?? null;
    const share = value === null ? 0 : (averages[weight]?.[step] ?? 0);
    sum += share * (value ?? 0);
    total += share;
  }
  return total > 0 ? sum / total : null;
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

/**
 * Returns the average of the members' total for each step. A member that failed counts only for the part of the step
 * in which it served, because its clients are counted at the other members for the rest.
 */
function totalValues(page: SeriesPage, name: SeriesName): Values {
  return joinedValues(page.members, name, 'sum').map((sum, step) => {
    if (sum === null || page.stepMs <= SAMPLE_MS) return sum;
    let total = sum;
    for (const { averages, silent, states = [] } of page.members) {
      const average = averages[name]?.[step] ?? null;
      if (average === null || !silent.includes(step)) continue;
      const share = servingShare(states, page.fromMs + step * page.stepMs, page.stepMs);
      if (share === null) return null;
      total -= (1 - share) * average;
    }
    return Math.max(0, total);
  });
}

/** Returns the share of a step's samples at which a member was serving; null if its states are not recorded. */
function servingShare(states: readonly StateSpan[], startMs: number, stepMs: number): number | null {
  let [observed, serving] = [0, 0];
  for (const { state, reason, fromMs, toMs } of states) {
    const first = Math.ceil(Math.max(fromMs, startMs) / SAMPLE_MS);
    const samples = Math.max(0, Math.ceil(Math.min(toMs, startMs + stepMs) / SAMPLE_MS) - first);
    if (state !== 'unknown') observed += samples;
    if (state === 'serving' || state === 'standalone' || reason === 'readOnly') serving += samples;
  }
  // The member has a value in this step, so at least one sample found it serving.
  return observed === 0 ? null : Math.max(1, serving) / observed;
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
