import { EVENTS_KEPT } from '@vivarium/contract';
import { expect, it } from 'vitest';
import { Hub } from '../../src/stream/hub.ts';

it('the event list keeps events of members, however many znodes are written', () => {
  let nowMs = 0;
  const hub = new Hub(() => nowMs);
  hub.addEvent('modeChanged', { member: 'zk-1' });
  for (let at = 0; at < 3 * EVENTS_KEPT; at += 1) {
    nowMs += 100;
    hub.addEvent('znodeChanged', { path: `/${at}` });
  }
  const { events } = hub.reset({});
  hub.close();
  expect(events.length).toBe(EVENTS_KEPT);
  expect([events[0]?.what, events.at(-1)?.path]).toEqual(['modeChanged', `/${3 * EVENTS_KEPT - 1}`]);
});
