import { Samples } from '@vivarium/base';
import { DAY_MS, HOUR_MS, isAnswering } from '@vivarium/timeline';
import type { Collector } from '../engine/collector.ts';
import { unansweredGaps } from './status.ts';

/** The highest znode count that any member reports, now and a day ago. */
export const znodeCount: Collector<{ readonly now: number; readonly dayAgo: number | null }> = {
  name: 'znode-count',
  cost: 'none',
  open({ source, znodeCounts }) {
    const samples = new Samples<number>({ windowMs: DAY_MS, apartMs: HOUR_MS });
    for (const { atMs, count } of znodeCounts.hourly) samples.add({ atMs, value: count });
    return {
      everyMs: 5_000,
      read({ nowMs }) {
        const { members } = source.status.viewModel.view();
        const now = Math.max(0, ...members.map((each) => (isAnswering(each) ? (each.nodeCount ?? 0) : 0)));
        if (now === 0) return { gaps: unansweredGaps('srvr', members) };
        const series = samples.add({ atMs: nowMs, value: now });
        znodeCounts.hourly = series.map(({ atMs, value }) => ({ atMs, count: value }));
        const dayAgo = series.find(
          ({ atMs }) => nowMs - atMs >= DAY_MS && nowMs - atMs < DAY_MS + 2 * HOUR_MS,
        );
        return { value: { now, dayAgo: dayAgo?.value ?? null } };
      },
    };
  },
};
