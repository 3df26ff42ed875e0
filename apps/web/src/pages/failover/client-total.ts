import { type DrawnState, type LaneChange, stateAt, sumOfCounts } from '@vivarium/timeline';

export type ClientCounts = readonly LaneChange<number | null>[];

/** Returns the clients of all members over time. A member adds nothing before its first count. */
export function totalCounts(members: readonly ClientCounts[]): ClientCounts {
  const times = [...new Set(members.flat().map(({ tMs }) => tMs))].sort((a, b) => a - b);
  return times.map((tMs) => {
    const latest = members.flatMap((counts) => counts.findLast((each) => each.tMs <= tMs) ?? []);
    return { tMs, state: sumOfCounts(latest.map(({ state }) => state)) };
  });
}

/** A member that does not answer serves no client that Vivarium can count, and must not hide those of the others. */
export function zeroWhileSilent(
  counts: ClientCounts,
  changes: readonly LaneChange<DrawnState>[],
): ClientCounts {
  return counts.map(({ tMs, state }) => ({
    tMs,
    state: state ?? (stateAt(changes, tMs) === 'silent' ? 0 : null),
  }));
}
