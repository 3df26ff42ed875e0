import type { Collector } from '../engine/collector.ts';
import { acceptsWrites, isServing, statusWithCounters } from './status.ts';

/** A member's waiting requests since the last commit of the ensemble, or since their number last fell. */
export interface StalledQueue {
  readonly address: string;
  readonly from: number;
  readonly to: number;
  /** When the first request was seen waiting. */
  readonly sinceMs: number;
}

/** The queues that have not shrunk while no member's zxid has changed. It sends nothing. */
export const stalledQueues: Collector<readonly StalledQueue[]> = {
  name: 'stalled queues',
  cost: 'none',
  open(_, follow) {
    const statusNow = follow(statusWithCounters);
    let zxids = '';
    let queues: readonly StalledQueue[] = [];
    return {
      everyMs: 1_000,
      read({ nowMs }) {
        const fact = statusNow().value;
        const serving = fact && acceptsWrites(fact.standing.verdict) ? fact.members.filter(isServing) : [];
        const latest = serving.map(({ zxid }) => zxid).join();
        const earlier = latest === zxids ? queues : [];
        zxids = latest;
        queues = serving.flatMap(({ address, outstanding: to }) => {
          if (!to) return [];
          const previous = earlier.find((each) => each.address === address && each.to <= to);
          return [{ address, from: previous?.from ?? to, to, sinceMs: previous?.sinceMs ?? nowMs }];
        });
        return { value: queues };
      },
    };
  },
};
