import type { Collector } from '../engine/collector.ts';
import { unanswered } from './status.ts';

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;

/** A sample of a count, with its timestamp. */
export interface CountAt {
  readonly atMs: number;
  readonly count: number;
}

/** Appends a sample at most once an hour, and drops samples that are too old for `dayAgo` to need. */
export function withCount(counts: readonly CountAt[], atMs: number, count: number): readonly CountAt[] {
  const last = counts.at(-1);
  if (last !== undefined && atMs - last.atMs < HOUR_MS) return counts;
  return [...counts.filter((each) => atMs - each.atMs < DAY_MS + 2 * HOUR_MS), { atMs, count }];
}

/** Returns the newest count that is at least a day old; null if no sample is that old. */
export function dayAgo(counts: readonly CountAt[], nowMs: number): number | null {
  return counts.findLast(({ atMs }) => nowMs - atMs >= DAY_MS)?.count ?? null;
}

/** The highest znode count that any member reports, now and a day ago. */
export const znodeCount: Collector<{ readonly now: number; readonly dayAgo: number | null }> = {
  name: 'znode-count',
  cost: 'none',
  open: ({ source, znodeCounts }) => ({
    everyMs: 5_000,
    read({ nowMs }) {
      const { members } = source.status.viewModel.view();
      const now = Math.max(
        0,
        ...members.map(({ state, nodeCount }) => (state === 'up' ? (nodeCount ?? 0) : 0)),
      );
      if (now === 0) return { gaps: unanswered('srvr', members) };
      znodeCounts.hourly = withCount(znodeCounts.hourly, nowMs, now);
      return { value: { now, dayAgo: dayAgo(znodeCounts.hourly, nowMs) } };
    },
  }),
};
