import { expect, it } from 'vitest';
import { type ChangeSource, pollChanges } from '../../../src/features/changes/poll-changes.ts';
import { StreamHub } from '../../../src/stream/hub.ts';

it.each([
  { limit: 'changes', count: 2_100, data: '' },
  { limit: 'size', count: 40, data: 'a'.repeat(200_000) },
])(
  'rereads the watched znode after a gap, even if the response is cut by $limit',
  async ({ count, data }) => {
    const published = [
      { kind: 'event', event: { what: 'changesMissed' } },
      ...Array.from({ length: count }, (_, index) => ({
        kind: 'znode',
        change: 'created',
        path: `/app/${index}`,
      })),
    ];
    const source = {
      hub: {
        stream: 's',
        seq: published.length,
        nowMs: 0,
        retainedSince: (seq: number) => published.slice(seq),
      },
      view: () => ({ client: { state: 'connected' }, watchKind: 'recursive watch' }),
      read: async () => ({ stat: { mzxid: '0x2' }, data }),
    } as unknown as ChangeSource;
    const first = await pollChanges(source, { path: '/app', recursive: 'true', cursor: 's 0 0x1' });
    expect(first.changes.length).toBeLessThan(count);
    expect([first.hasGap, first.changes.at(-1)]).toMatchObject([true, { change: 'read', path: '/app' }]);
    const rest = await pollChanges(source, { path: '/app', recursive: 'true', cursor: first.cursor! });
    expect([rest.hasGap, first.changes.length - 1 + rest.changes.length]).toEqual([false, count]);
  },
);

it('reports no gap and loses no change when only the pages must reload, as after members were discovered', async () => {
  const hub = new StreamHub(() => 0);
  const source = {
    hub,
    view: () => ({ client: { state: 'connected' }, watchKind: 'recursive watch' }),
    read: async () => ({ stat: { mzxid: '0x2' }, data: '' }),
  } as unknown as ChangeSource;
  const { cursor } = await pollChanges(source, { path: '/app' });
  hub.publish({ kind: 'znode', change: 'changed', path: '/app', stat: null });
  const before = hub.seq;
  hub.renew();
  const polled = await pollChanges(source, { path: '/app', cursor: cursor! });
  hub.close();
  expect(polled).toMatchObject({ hasGap: false, changes: [{ change: 'changed', path: '/app' }] });
  expect([hub.since(before), hub.since(hub.seq)]).toEqual([null, []]);
});
