import { changesOf, type StateChange, stateName } from '@vivarium/timeline';
import type { Collector } from '../engine/collector.ts';

/** The times at which each member was seen to go down, by its id, oldest first. It sends nothing. */
export const memberStops: Collector<ReadonlyMap<number, readonly number[]>> = {
  name: 'member stops',
  cost: 'none',
  open: ({ source }) => ({
    everyMs: 0,
    read() {
      const view = source.status.viewModel.current;
      return { value: new Map(view.members.map(({ id }) => [id, stopTimesOf(changesOf(view, id))])) };
    },
  }),
};

/** Returns when a member went down after it had answered. Losing sight of a member that is down is no second stop. */
export function stopTimesOf(changes: readonly Pick<StateChange, 'state' | 'reason' | 'sinceMs'>[]): number[] {
  const times: number[] = [];
  let hasAnswered = false;
  for (const change of changes) {
    const name = stateName(change);
    if (['serving', 'standalone', 'behind', 'notServing'].includes(name)) hasAnswered = true;
    else if (name === 'down' && hasAnswered) {
      times.push(change.sinceMs);
      hasAnswered = false;
    }
  }
  return times;
}
