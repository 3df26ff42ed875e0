import { ZooKeeper } from '@vivarium/client';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { RecipeReader } from '../../src/features/recipes/recipe-reader.ts';
import { RecipeSurvey } from '../../src/features/recipes/recipe-survey.ts';
import type { CollectionPace, CollectorDeps } from '../../src/health/engine/collector.ts';
import { FactStore } from '../../src/health/engine/fact-store.ts';
import { BACKGROUND_OFF } from '../../src/health/facts/indexed.ts';
import { recipeSearch } from '../../src/health/facts/recipes.ts';
import { clientTree } from '../../src/tree/client-tree.ts';
import { TreeIndex } from '../../src/tree/index/tree-index.ts';
import { startTestDashboard, type TestDashboard } from '../dashboard.ts';
import { PageClient } from '../page-client.ts';

let dashboard: TestDashboard;
let other: ZooKeeper;

const times = (count: number, make: (at: number) => Promise<unknown>) =>
  Promise.all(Array.from({ length: count }, (_, index) => make(index)));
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
  const reader = new RecipeReader({ aliasOf: () => 's-1', wallMs, endOf: () => null });
  const survey = new RecipeSurvey({
    index,
    reader,
    tree,
    replica: () => null,
    largeBytes: 9_750,
    recognisedAt: () => null,
    onFound: () => undefined,
    wallMs,
  });
  const deps = { index, recipes: { survey: survey.read.bind(survey) } };
  const facts = new FactStore([recipeSearch], deps as unknown as CollectorDeps, wallMs);
  /** Returns the reading, with the paths that it has requested from the server. */
  const readAt = async (atMs: number, pace: CollectionPace = 'watched', isForced = false) => {
    nowMs = atMs;
    for (const spy of spies) spy.mockClear();
    await facts.readDue(pace, isForced ? ['reads'] : []);
    const reading = facts.latest(recipeSearch);
    return { ...reading, requested: spies.flatMap(({ mock }) => mock.calls.flat()).sort() };
  };
  return { index, facts, readAt };
}

it('reports a large znode of a connected ensemble without a tap when the Overview is open', async () => {
  const page = await PageClient.enter(dashboard.serving);
  page.socket.send(JSON.stringify({ type: 'look', open: [], focus: null, outline: true }));
  const change = await page.change(
    (each) => each.kind === 'health' && each.health.findings.some(({ rule }) => rule === 'large-znode'),
  );
  page.socket.close();
  expect(change).toMatchObject({
    health: {
      findings: expect.arrayContaining([
        expect.objectContaining({ subject: expect.objectContaining({ name: '/config' }), value: 900_000 }),
      ]),
    },
  });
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
  const { value, requested } = await readAt(500_000);
  expect(value).toMatchObject({
    queues: [{ facts: { depth: 610 } }],
    large: [{ path: '/jobs', bytes: 610 * 17 }],
  });
  expect(requested).toEqual(['/config', '/jobs']);
  await other.create('/mails');
  await other.create('/mails/qn-', '', { mode: 'persistentSequential' });
  index.changed('/mails', true);
  expect((await readAt(600_000)).value?.queues).toMatchObject([{ path: '/jobs' }, { path: '/mails' }]);
  expect((await readAt(1_200_000)).requested).toEqual([]);
});

it('names the age of a search that rests, and searches at once for "Check now"', async () => {
  const { index, facts, readAt } = open();
  const largeAt = async (atMs: number, isForced = false) =>
    (await readAt(atMs, 'watched', isForced)).value?.large.map(({ path }) => path);
  await readAt(1_000);
  await other.create('/big', new Uint8Array(1_000_000));
  index.changed('/big', true);
  expect(await largeAt(60_000)).not.toContain('/big');
  expect(facts.coverage()).toMatchObject([{ readAtMs: 1_000 }]);
  expect(await largeAt(60_001, true)).toContain('/big');
  expect(facts.coverage()).toMatchObject([{ readAtMs: 60_001 }]);
});

it('searches only for an open page if reading in the background is off, and says so', async () => {
  const { readAt } = open(false);
  expect((await readAt(0, 'watched')).value?.locks).toHaveLength(2);
  expect(await readAt(200_000, 'rest')).toEqual({ ...BACKGROUND_OFF, requested: [] });
});
