import { expect, it } from 'vitest';
import { THREE, Watched, zxidIn } from './watched.ts';

function serving(watched: Watched, zxid: number): Watched {
  for (let round = 0; round < 3; round++)
    watched.says(3, 'leader', zxid).says(1, 'follower', zxid).says(2, 'follower', zxid).wait(3_000);
  return watched;
}

it.each([1, 5])('records an outage after which wiped members leave epoch %i for epoch 1', (epoch) => {
  const watched = serving(new Watched(THREE, [1, 2, 3]), zxidIn(epoch, 500));
  for (const id of [1, 2, 3]) watched.fails(id, 'refused');
  const zxids = { expected: zxidIn(epoch, 500), found: zxidIn(1, 2) };
  serving(watched.wait(20_000), zxids.found).fold(0, { type: 'treeDoubted', zxids });
  const { failovers } = serving(watched, zxids.found).view;
  expect(failovers).toMatchObject([{ state: 'ended', fromEpoch: epoch, toEpoch: 1, toLeader: 3 }]);
});

it('keeps the history of a removed member until it is listed again', () => {
  const watched = serving(new Watched(THREE, [1, 2, 3]), zxidIn(1));
  watched.fold(3, { type: 'memberUnlisted', reason: { code: 'serverIdKnown' } });
  expect(watched.view.removedMembers).toMatchObject([{ name: 'zk3', server: 3 }]);
  expect(watched.view.removedMembers?.[0]?.changes.at(-1)?.mode).toBe('leader');
  watched.fold(3, { type: 'memberListed', name: 'zk3', address: 'zk3:2181' });
  expect(watched.view.removedMembers).toEqual([]);
});
