import { ZooKeeper } from '@vivarium/client';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { RecipeReader } from '../../../src/features/recipes/recipe-reader.ts';
import { RecipeSurvey } from '../../../src/features/recipes/recipe-survey.ts';
import { clientTree } from '../../../src/tree/client-tree.ts';
import { startTestDashboard, type TestDashboard } from '../../dashboard.ts';
import { PageClient } from '../../page-client.ts';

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

function open() {
  const reader = new RecipeReader({
    tree: clientTree(() => other),
    replica: () => null,
    aliasOf: () => 's-1',
    wallMs: Date.now,
    endOf: () => null,
  });
  return { survey: new RecipeSurvey(reader, 10_000), examine: vi.spyOn(reader, 'examine') };
}

it('reports a large znode of a connected ensemble without a tap when the Overview is open', async () => {
  const page = await PageClient.enter(dashboard.serving);
  page.socket.send(JSON.stringify({ type: 'look', open: [], focus: null, outline: true }));
  const change = await page.change((each) => each.kind === 'attention' && each.items.length > 0);
  page.socket.close();
  expect(change).toMatchObject({ items: [{ code: 'largeZnode', path: '/config', bytes: 900_000 }] });
});

it('finds locks, queues and large znodes, and follows them for ten minutes without a search', async () => {
  const { survey, examine } = open();
  expect(await survey.read(0, 200)).toMatchObject({
    locks: [{ path: '/lock', facts: { waiters: [{}] } }, { path: '/busy-lock' }],
    queues: [{ path: '/jobs', facts: { depth: 600 } }],
    large: [{ path: '/config' }, { path: '/jobs', what: 'children', bytes: 600 * 17 }],
  });
  examine.mockClear();
  await addItems(10);
  await other.setData('/config', 'small');
  expect(await survey.read(599_000, 200)).toMatchObject({
    queues: [{ facts: { depth: 610 } }],
    large: [{ path: '/jobs', bytes: 610 * 17 }],
  });
  expect(examine).not.toHaveBeenCalled();
  await survey.read(600_000, 200);
  expect(examine).toHaveBeenCalled();
});

it('reads no further lock once the requests of a survey are used up', async () => {
  expect((await open().survey.read(0, 10)).locks).toMatchObject([{ path: '/lock' }]);
});
