import { setTimeout as delay } from 'node:timers/promises';
import { joinPath } from '@vivarium/jute';
import { expect, it } from 'vitest';
import { collect, type Visit, walk } from '../../src/tree/walk.ts';

const CHILDREN: Readonly<Record<string, readonly string[]>> = {
  '/': ['a', 'gone', 'b'],
  '/a': ['1', '2'],
  '/a/1': [],
  '/a/2': [],
  '/b': ['3'],
  '/b/3': [],
};

/** Returns a visit of the tree above, in which `/a` answers last, and a record of its calls. */
function recorded() {
  const calls = { paths: [] as string[], running: 0, runningMax: 0 };
  const visit: Visit<string> = async (path) => {
    calls.paths.push(path);
    calls.runningMax = Math.max(calls.runningMax, ++calls.running);
    await delay(path === '/a' ? 10 : 0);
    calls.running -= 1;
    const names = CHILDREN[path];
    return names === undefined ? null : { found: path, next: names.map((name) => joinPath(path, name)) };
  };
  return { visit, calls };
}

it('walks a tree level by level, in order although visits overlap, and skips missing znodes', async () => {
  const { visit, calls } = recorded();
  const levels: string[][] = [];
  for await (const { found } of walk('/', visit, { inFlight: 2 })) levels.push(found);
  expect(levels).toEqual([['/'], ['/a', '/b'], ['/a/1', '/a/2', '/b/3']]);
  expect(calls.runningMax).toBe(2);
});

it('fills the batches of a walk across levels, and reads nothing ahead', async () => {
  const { visit, calls } = recorded();
  const batches: unknown[] = [];
  for await (const batch of walk('/', visit, { inFlight: 8, batchSize: 2 })) {
    if (batches.push(batch) === 3) break;
  }
  expect(batches).toEqual([
    { found: ['/'], queued: 3 },
    { found: ['/a'], queued: 3 },
    { found: ['/b', '/a/1'], queued: 2 },
  ]);
  expect(calls.paths).toEqual(['/', '/a', '/gone', '/b', '/a/1']);
});

it('visits each child of a very wide znode once and in order', async () => {
  const children = Array.from({ length: 140_000 }, (_, at) => `/${at}`);
  const visit: Visit<string> = async (path) => ({ found: path, next: path === '/' ? children : [] });
  const paths: string[] = [];
  for await (const { found } of walk('/', visit, { inFlight: 32, batchSize: 128 })) paths.push(...found);
  expect(paths.join()).toBe(['/', ...children].join());
});

it('reports a collected walk as partial only if a path was left out', async () => {
  const upTo = (most: number) =>
    collect(recorded().visit, 2, (level, { visits }) => level.slice(0, most - visits));
  expect(await upTo(7)).toMatchObject({ visits: 7, depth: 3, isPartial: false });
  expect(await upTo(5)).toMatchObject({ found: ['/', '/a', '/b', '/a/1'], visits: 5, isPartial: true });
});
