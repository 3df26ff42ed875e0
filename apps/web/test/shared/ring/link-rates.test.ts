import { expect, it } from 'vitest';
import { boxesOverlap, circleCrossesBox } from '../../../src/shared/ring/geometry.ts';
import { counterBox, placeCounters, ratesOf } from '../../../src/shared/ring/link-rates.tsx';
import { ringLayout } from '../../../src/shared/ring/ring-layout.ts';

it('counts messages per second without pings, and shows rare ones as one', () => {
  const pair = { from: 1, to: 2, proposals: 0, acks: 0, commits: 0, informs: 0, pings: 9, votes: 0 };
  const pairs = [pair, { ...pair, to: 3, proposals: 30, commits: 20 }, { ...pair, to: 4, votes: 1 }];
  expect(ratesOf({ atMs: 0, spanMs: 5_000, pairs })).toEqual([
    { from: 1, to: 3, perSecond: 10 },
    { from: 1, to: 4, perSecond: 1 },
  ]);
});

it('writes counters beside the ring, and covers no other text', () => {
  for (const size of [
    { width: 800, height: 560 },
    { width: 1_200, height: 760 },
  ]) {
    for (const voters of [3, 5]) {
      const members = Array.from({ length: voters }, (_, index) => ({
        ...{ id: index + 1, isVoter: true, leads: index === 0 },
        ...{ name: `zk-${index + 1}`, role: 'Mode: follower' },
      }));
      const layout = ringLayout(members, size, (text) => text.length * 7);
      const bodies = new Map(layout.bodies.map((body) => [body.id, body]));
      const rates = members.slice(1).flatMap(({ id }) => [
        { from: 1, to: id, perSecond: 32 },
        { from: id, to: 1, perSecond: 16 },
      ]);
      const placed = placeCounters(rates, { bodies, centre: layout.centre, radius: layout.radius });
      expect(placed).toHaveLength(rates.length);
      const boxes = placed.map(({ at }) => counterBox(at));
      for (const [index, box] of boxes.entries()) {
        expect(circleCrossesBox(layout.centre, layout.radius, box)).toBe(false);
        for (const { label } of layout.bodies) expect(boxesOverlap(label.box, box)).toBe(false);
        for (const other of boxes.slice(index + 1)) expect(boxesOverlap(other, box)).toBe(false);
      }
    }
  }
});
