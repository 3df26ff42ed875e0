import { EVENTS_KEPT } from '@vivarium/contract';
import { expect, it } from 'vitest';
import { StreamHub } from '../../src/stream/hub.ts';

it('the event list keeps events of members, however many znodes are written', () => {
  let nowMs = 0;
  const hub = new StreamHub(() => nowMs);
  hub.addEvent('modeChanged', { member: 'zk-1' });
  for (let index = 0; index < 3 * EVENTS_KEPT; index += 1) {
    nowMs += 100;
    hub.addEvent('znodeChanged', { path: `/${index}` });
  }
  const { events } = hub.reset({});
  hub.close();
  expect(events.length).toBe(EVENTS_KEPT);
  expect([events[0]?.what, events.at(-1)?.path]).toEqual(['modeChanged', `/${3 * EVENTS_KEPT - 1}`]);
});

it.each([
  { count: 3, renewedAt: 0 },
  { count: 3, renewedAt: 2 },
  { count: 12_000, renewedAt: null },
])('a follower gets all of $count changes, with a renewal at $renewedAt', async ({ count, renewedAt }) => {
  const hub = new StreamHub(() => 0);
  const batch = new Promise<unknown[]>((resolve) => hub.follow((...told) => resolve(told)));
  for (let index = 0; index < count; index += 1) {
    hub.publish({ kind: 'znode', change: 'deleted', path: `/${index}`, stat: null });
    if (index === renewedAt) hub.renew();
  }
  const [changes, isRenewed] = await batch;
  expect(changes).toHaveLength(count);
  expect(isRenewed).toBe(renewedAt !== null);
  expect(hub.since(0)).toBeNull();
});
