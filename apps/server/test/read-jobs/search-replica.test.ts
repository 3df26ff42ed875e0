import type { SearchBody } from '@vivarium/contract';
import { DataTree } from '@vivarium/engine';
import { ZERO_ZXID } from '@vivarium/jute';
import { ReplicaReader, TreeReplica } from '@vivarium/observe';
import { describe, expect, it } from 'vitest';
import { Entries } from '../../../../packages/observe/test/entries.ts';
import { rulesOfOne } from '../../src/auth/access/rules.ts';
import { visibilityOf } from '../../src/auth/access/visibility.ts';
import { searchTree } from '../../src/read-jobs/search-tree.ts';
import { Job } from '../../src/writes/jobs/job.ts';
import type { ReadJobContext } from '../../src/writes/jobs/job-context.ts';
import type { JobSpec } from '../../src/writes/jobs/job-spec.ts';
import { SEARCHED, SEARCHES } from '../writes/jobs/searches.ts';

const MASKED = '/t/orders/token';
const MORE = Object.entries({
  '/t': '',
  '/t/orders': 'ÄRGER',
  '/t/orders/db': 'token',
  [MASKED]: 'token',
  '/t/db': 'tokens',
  '/t/yaml': 'redis:\n  host: r1\n',
  '/t/long': `${'. '.repeat(450_000)}finale`,
});

const tree = new TreeReplica({ tree: new DataTree(1), sessions: new Map(), lastZxid: ZERO_ZXID });
const entries = new Entries();
for (const [path, data] of [...SEARCHED, ...MORE]) {
  const { zxid, entry } = entries.create(path, data);
  tree.apply(zxid, entry);
}
const context: Pick<ReadJobContext, 'replica' | 'visibilityOf'> = {
  replica: () => new ReplicaReader(tree, () => []),
  visibilityOf: (author) =>
    visibilityOf(
      { rules: () => ({ ...rulesOfOne(null), hasMask: (path) => path === MASKED }), may: () => false },
      author,
    ),
};

async function search(under: string, asked: Partial<SearchBody>): Promise<Job> {
  const body = { under, in: ['name', 'data'], as: 'text', matchCase: false, ...asked };
  const spec = { kind: 'search', path: under, author: { who: 'ada' }, body } as JobSpec<'search'>;
  const job = new Job<'search'>('job', spec, Date.now, () => {});
  await searchTree(job, context as ReadJobContext);
  return job;
}

describe('a search in a tree in memory', () => {
  it.each(SEARCHES)('%s', async (_, asked, expected) => {
    const { items } = await search('/s', asked);
    expect(items.map(({ what, path, detail }) => `${what} ${path} ${detail ?? ''}`.trim()).sort()).toEqual(
      expected,
    );
  });

  it.each<[string, Partial<SearchBody>, string[], string[]]>([
    ['finds a masked znode only by its name', { query: 'token' }, [MASKED], ['/t/db', '/t/orders/db']],
    ['finds whole values, but no masked one', { query: 'token', as: 'exact' }, [MASKED], ['/t/orders/db']],
    ['ignores the case of letters beyond ASCII', { query: 'ärger' }, [], ['/t/orders']],
    ['finds a path by its words', { query: 'orders db', byWords: true }, ['/t/orders/db'], []],
    ['takes words for a path only on request', { query: 'orders db' }, [], []],
    ['finds a nested key', { query: 'redis.host', orNestedKey: true }, [], ['/t/yaml']],
    ['finds a nested key only on request', { query: 'redis.host' }, [], []],
    ['finds text at the end of a large value', { query: 'finale' }, [], ['/t/long']],
    ['reads all of a large value in a walk too', { query: '. finale', byWords: true }, [], ['/t/long']],
  ])('%s', async (_, asked, names, data) => {
    const job = await search('/t', asked);
    const found = (place: string): string[] =>
      job.items.flatMap(({ what, path }) => (what === place ? path : [])).sort();
    expect([found('name'), found('data')]).toEqual([names, data]);
    expect(Object.fromEntries(job.view.counts)).toMatchObject({
      looked: MORE.length,
      names: names.length,
      data: data.length,
    });
  });
});
