import { expect, it } from 'vitest';
import { matchesAmong } from '../../src/tree/search-matcher.ts';
import type { TreeReader } from '../../src/tree/tree-reader.ts';
import { NO_STAT } from '../../src/writes/jobs/read-subtree.ts';

it('the excerpt of a nested key begins at its own line, not at an earlier key of that name', async () => {
  const data = Buffer.from('mail:\n  host: m\nredis:\n  host: r');
  const tree: Pick<TreeReader, 'data'> = { data: async () => ({ data, stat: NO_STAT }) };
  const matches = await matchesAmong(
    tree as TreeReader,
    {
      paths: ['/a'],
      under: '/',
      query: 'redis.host',
      in: ['data'],
      as: 'text',
      matchCase: false,
      orNestedKey: true,
    },
    { unsearched: () => false, unshown: () => false },
  );
  expect(matches).toMatchObject([{ line: 4, detail: 'host: r' }]);
});
