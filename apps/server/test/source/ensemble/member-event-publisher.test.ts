import { EMPTY_VIEW, type MemberView } from '@vivarium/timeline';
import { expect, it, vi } from 'vitest';
import { MemberEventPublisher } from '../../../src/source/ensemble/views/member-event-publisher.ts';
import { StreamHub } from '../../../src/stream/hub.ts';

it('reports a member that takes over the id of the given address, so that its outages count', () => {
  const hub = new StreamHub(Date.now);
  const addEvent = vi.spyOn(hub, 'addEvent');
  const news = new MemberEventPublisher(hub);
  for (const name of ['zk:2181', 'zk-0:2181', 'zk-0:2181']) {
    const condition = { state: 'serving', reason: 'answers', sinceMs: 0 };
    const member = { id: 1, name, mode: 'follower', failure: null, condition } as MemberView;
    news.update({ ...EMPTY_VIEW, members: [member] });
  }
  const reported = addEvent.mock.calls.flatMap(([what, facts]) =>
    what === 'memberUp' ? [facts?.member] : [],
  );
  expect(reported).toEqual(['zk:2181', 'zk-0:2181']);
});
