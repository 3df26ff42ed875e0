import { expect, it } from 'vitest';
import { RecordedTree } from '../../../../../packages/applications/test/recorded-tree.ts';
import { ApplicationSearch } from '../../../src/features/applications/search/application-search.ts';
import { ApplicationBench } from './application-bench.ts';

/** Returns a search of a tree that has had only changes of values for five minutes. */
async function settledSearch(isFollowed = true) {
  const tree = new RecordedTree({}).add('/config/a').add('/config/b');
  const bench = new ApplicationBench(tree, { isFollowed });
  const search = new ApplicationSearch(bench.index);
  /** Lets time pass while a value keeps changing, and returns the number of searches. */
  const run = async (seconds: number, stepS = 1, priority: 'verdict' | 'user' = 'verdict') => {
    let searches = 0;
    for (let left = seconds; left > 0; left -= stepS) {
      bench.nowMs += 1_000 * stepS;
      tree.add('/config/a', { text: String(bench.nowMs) });
      const before = search.last;
      await search.find(priority, []);
      if (search.last !== before) searches += 1;
    }
    return searches;
  };
  await run(300);
  return { tree, bench, search, run };
}

it('searches for applications every ten minutes while only values change', async () => {
  const { run } = await settledSearch();
  expect(await run(1_200)).toBe(2);
});

it.each([1, 45, 200])('finds a new application within 30 s if it is asked every %i s', async (stepS) => {
  const { tree, search, run } = await settledSearch();
  for (const id of [1, 2, 3]) tree.add(`/search/node-${id}`, { session: String(id) });
  await run(30, stepS);
  expect(search.last?.applications.map(({ root }) => root)).toEqual(['/search']);
});

it('searches again when changes may have been missed', async () => {
  const { bench, run } = await settledSearch();
  bench.connection = {};
  expect(await run(1)).toBe(1);
});

it('searches again for a user who looks', async () => {
  const { run } = await settledSearch();
  expect(await run(1, 1, 'user')).toBe(1);
});
