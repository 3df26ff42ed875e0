import type { StandingView } from '@vivarium/contract';
import { type DrawnState, drawnState, type LaneChange } from '@vivarium/timeline';
import type { ClientCounts } from './client-total.ts';

/** A lane of something that is not a member now. Its id is negative. */
interface PastLane {
  readonly id: number;
  readonly name: string;
  readonly changes: LaneChange<DrawnState>[];
  readonly counts: ClientCounts;
  readonly isRemoved: boolean;
}

/** Returns the lanes of removed members and former addresses that have something to show since `fromMs`. */
export function pastLanes(standing: StandingView, fromMs: number): PastLane[] {
  return [...removedLanes(standing, fromMs), ...formerLanes(standing, fromMs)];
}

/** Returns the lanes of the members that have left in the last minutes. */
function removedLanes(
  { removedMembers = [], formerAddresses = [] }: StandingView,
  fromMs: number,
): PastLane[] {
  return removedMembers
    .filter(({ removedMs }) => removedMs > fromMs)
    .map(({ name, removedMs, changes, clientCounts }, index) => ({
      id: -1 - formerAddresses.length - index,
      name,
      changes: [
        ...changes.map((each) => ({ tMs: each.sinceMs, state: drawnState(each) })),
        { tMs: removedMs, state: 'unknown' },
      ],
      counts: [
        ...clientCounts.map(({ sinceMs, count }) => ({ tMs: sinceMs, state: count })),
        { tMs: removedMs, state: 0 },
      ],
      isRemoved: true,
    }));
}

/** Returns the lanes of the addresses that stood for the members in the last minutes. */
function formerLanes({ formerAddresses = [] }: StandingView, fromMs: number): PastLane[] {
  return formerAddresses
    .filter(({ changes }) => changes.some(({ sinceMs }) => sinceMs > fromMs))
    .map(({ address, changes }, index) => ({
      id: -1 - index,
      name: address,
      changes: changes.map((each) => ({ tMs: each.sinceMs, state: drawnState(each) })),
      counts: [],
      isRemoved: false,
    }));
}
