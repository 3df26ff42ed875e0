import type { Change } from '@vivarium/contract';
import { expect, it } from 'vitest';
import { SubtreeCounts } from '../../../src/features/outline/count-source.ts';
import type { NodeCache } from '../../../src/features/outline/node-cache.ts';

function open() {
  const state = { nowMs: 1_000, areWritesReported: true, requests: 0 };
  const counts = new SubtreeCounts({
    async count() {
      state.requests += 1;
      return 120;
    },
    mayCount: () => true,
    areWritesReported: () => state.areWritesReported,
    wallMs: () => state.nowMs,
  });
  const node = { stat: { numChildren: 120 }, made: { kind: 'persistent' }, names: [] };
  const source = counts.source({ read: async () => node } as unknown as NodeCache);
  const write = (change: string, path: string) => counts.apply({ kind: 'znode', change, path } as Change);
  return { state, node, counts, write, size: () => source.size('/tenants') };
}

it('follows creates and deletes between two counts without further requests, and marks the result', async () => {
  const { state, write, size } = open();
  expect(await size()).not.toHaveProperty('isCountEstimated');
  for (let n = 0; n < 470; n += 1) write('created', `/tenants/t-${n}/config`);
  write('deleted', '/tenants/t-0/config');
  write('created', '/other/a');
  expect(await size()).toMatchObject({ znodes: 121 + 469, isCountEstimated: true });
  expect(state.requests).toBe(1);
});

it.each(['a reread', 'one-shot watches'])(
  'dates a count if changes may be missing because of %s',
  async (cause) => {
    const { state, counts, size } = open();
    await size();
    state.nowMs = 60_000;
    if (cause === 'a reread') counts.apply({ kind: 'reread' } as Change);
    else state.areWritesReported = false;
    expect(await size()).toMatchObject({ znodes: 121, countedAtMs: 1_000 });
  },
);

it.each([true, false])(
  'never counts fewer znodes than a node and its children (writes reported: %s)',
  async (areWritesReported) => {
    const { state, node, size } = open();
    await size();
    state.areWritesReported = areWritesReported;
    node.stat.numChildren = 380;
    const result = await size();
    expect(result).toMatchObject({ znodes: 381, isCountEstimated: true });
    expect(result).not.toHaveProperty('countedAtMs');
  },
);
