import { ZooKeeper } from '@vivarium/client';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { RecipeReader } from '../../src/features/recipes/recipe-reader.ts';
import type { CollectorDeps, Pace } from '../../src/health/engine/collector.ts';
import { BACKGROUND_OFF } from '../../src/health/facts/indexed.ts';
import { recipeSearch } from '../../src/health/facts/recipe-search.ts';
import { clientTree } from '../../src/tree/client-tree.ts';
import { TreeIndex } from '../../src/tree/index/tree-index.ts';
import { startTestDashboard, type TestDashboard } from '../dashboard.ts';
import { PageClient } from '../page-client.ts';

let dashboard: TestDashboard;
let other: ZooKeeper;

const times = (count: number, make: (at: number) => Promise<unknown>) =>
  Promise.all(Array.from({ length: count }, (_, at) => make(at)));
const addItems = (count: number) =>
  times(count, () => other.create('/jobs/qn-', '', { mode: 'persistentSequential' }));

beforeAll(async () => {
  dashboard = await startTestDashboard({ isTheirs: true });
  other = new ZooKeeper(dashboard.member);
  await other.connect();
  for (const path of ['/jobs', '/lock', '/busy-lock']) await other.create(path);
  await other.create('/config', new Uint8Array(900_000));
  await addItems(600);
  await times(2, () => other.create('/lock/lock-', '', { mode: 'ephemeralSequential' }));
  await times(5, () => other.create('/busy-lock/lock-', '', { mode: 'ephemeralSequential' }));
});

afterAll(async () => {
  await other.close();
  await dashboard.close();
});

function open(readsInBackground = true) {
  const { bulk: _, ...tree } = clientTree(() => other);
  const spies = (['stat', 'data', 'children'] as const).map((read) => vi.spyOn(tree, read));
  let nowMs = 0;
  const wallMs = () => nowMs;
  const index = new TreeIndex({ tree, wallMs, readsInBackground });
  const deps = {
    index,
    recipes: { reader: new RecipeReader({ aliasOf: () => 's-1', wallMs, endOf: () => null }) },
    source: { transactions: { replica: () => null, maxBufferBytes: 13_000 } },
  };
  const search = recipeSearch.open(deps as unknown as CollectorDeps, () => () => ({}));
  /** Returns the reading, with the paths that it has requested from the server. */
  const readAt = async (atMs: number, pace: Pace = 'rest') => {
    nowMs = atMs;
    for (const spy of spies) spy.mockClear();
    const reading = await search.read({ nowMs, pace });
    return { ...reading, requested: spies.flatMap(({ mock }) => mock.calls.flat()).sort() };
  };
  return { index, readAt };
}

it('reports a large znode of a connected ensemble without a tap when the Overview is open', async () => {
  const page = await PageClient.enter(dashboard.serving);
  page.socket.send(JSON.stringify({ type: 'look', open: [], focus: null, outline: true }));
  const change = await page.change((each) => each.kind === 'attention' && each.items.length > 0);
  page.socket.close();
  expect(change).toMatchObject({ items: [{ code: 'largeZnode', path: '/config', bytes: 900_000 }] });
});

it('finds locks, queues and large znodes, and then reads only what changes', async () => {
  const { index, readAt } = open();
  expect((await readAt(0)).value).toMatchObject({
    locks: [{ path: '/busy-lock' }, { path: '/lock', facts: { waiters: [{}] } }],
    queues: [{ path: '/jobs', facts: { depth: 600 } }],
    large: [{ path: '/config' }, { path: '/jobs', what: 'children', bytes: 600 * 17 }],
  });
  await addItems(10);
  await other.setData('/config', 'small');
  for (const path of ['/jobs', '/config']) index.changed(path, false);
  const { value, requested } = await readAt(599_000);
  expect(value).toMatchObject({
    queues: [{ facts: { depth: 610 } }],
    large: [{ path: '/jobs', bytes: 610 * 17 }],
  });
  expect(requested).toEqual(['/config', '/jobs']);
  await other.create('/mails');
  await other.create('/mails/qn-', '', { mode: 'persistentSequential' });
  index.changed('/mails', true);
  expect((await readAt(600_000)).value?.queues).toMatchObject([{ path: '/jobs' }, { path: '/mails' }]);
  expect((await readAt(3_600_000)).requested).toEqual([]);
});

it('searches only for an open page if reading in the background is off, and says so', async () => {
  const { readAt } = open(false);
  expect((await readAt(0, 'watched')).value?.locks).toHaveLength(2);
  expect(await readAt(1_000)).toEqual({ ...BACKGROUND_OFF, requested: [] });
});
