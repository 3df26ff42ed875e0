import { type DrawnLanes, stateAt } from './drawn-lanes.ts';

type Lanes = DrawnLanes['members'];

interface Takeover {
  readonly fromMs: number;
  readonly toMs: number;
}

/** No member follows while the leader is being replaced. If the polls missed that, its state in that time is unknown. */
export function withMissedElections(lanes: Lanes): Lanes {
  const takeovers = takeoversIn(lanes);
  return lanes.map(({ id, changes }) => {
    const missed = takeovers.filter(
      ({ fromMs, toMs }) =>
        stateAt(changes, fromMs) === 'follower' &&
        changes.every(({ state, tMs }) => tMs <= fromMs || tMs > toMs || state === 'follower'),
    );
    const marked = missed.reduce<typeof changes>(
      (all, { fromMs, toMs }) => [
        ...all.filter(({ tMs }) => tMs < fromMs),
        { tMs: fromMs, state: 'unknown' },
        { tMs: toMs, state: 'follower' },
        ...all.filter(({ tMs }) => tMs > toMs),
      ],
      changes,
    );
    return { id, changes: marked };
  });
}

/** Returns the times from the end of one leader until one of its followers leads. */
function takeoversIn(lanes: Lanes): Takeover[] {
  const ends = lanes
    .flatMap(({ changes }) => changes.filter((_, at) => changes[at - 1]?.state === 'leader'))
    .sort((a, b) => a.tMs - b.tMs);
  return lanes.flatMap(({ changes }) =>
    changes.flatMap(({ state, tMs: toMs }, at) => {
      if (state !== 'leader') return [];
      const role = changes.slice(0, at).findLastIndex((each) => ['leader', 'follower'].includes(each.state));
      const end = ends.findLast(({ tMs }) => tMs <= toMs);
      if (changes[role]?.state !== 'follower' || end === undefined) return [];
      // The followers of a frozen leader keep their role until they notice that, as the winner did.
      const leftMs = changes[role + 1]?.tMs ?? toMs;
      const wasItsFollower = (changes[role]?.tMs ?? toMs) <= end.tMs;
      const fromMs = end.state === 'down' && wasItsFollower ? end.tMs : Math.max(end.tMs, leftMs);
      return fromMs < toMs ? { fromMs, toMs } : [];
    }),
  );
}
