import { BLIP_MS } from '../model/waiting-times.ts';
import type { DrawnLanes } from './drawn-lanes.ts';
import type { LaneRecord } from './recorded-lanes.ts';
import { seenCause } from './seen-cause.ts';

/** Dates the end of a leader at the first sign of it, because its followers may be polled before it is. */
export function withLeaderEnds(lanes: DrawnLanes, records: readonly LaneRecord['summary'][]): DrawnLanes {
  const ends = records.filter(({ cause }) => seenCause(cause) === 'ended');
  const leftMs = lanes.members
    .flatMap(({ changes }) =>
      changes.filter((_, at) => changes[at - 1]?.state === 'follower' && changes[at]?.state !== 'down'),
    )
    .map(({ tMs }) => tMs);
  const members = lanes.members.map(({ id, changes }) => ({
    id,
    changes: changes.map((change, at) => {
      const before = changes[at - 1];
      if (change.state !== 'down' || before?.state !== 'leader') return change;
      const isNear = (tMs: number): boolean => tMs > before.tMs && Math.abs(change.tMs - tMs) <= BLIP_MS;
      const record = ends.find(({ cause, startedAtMs }) => cause.member === id && isNear(startedAtMs));
      if (record === undefined) return change;
      return { ...change, tMs: Math.min(change.tMs, record.startedAtMs, ...leftMs.filter(isNear)) };
    }),
  }));
  return { ...lanes, members };
}
