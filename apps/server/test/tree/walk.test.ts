import { joinPath } from '@vivarium/jute';
import { expect, it } from 'vitest';
import { collectFromTree, type Visit } from '../../src/tree/walk.ts';

const CHILDREN: Readonly<Record<string, readonly string[]>> = {
  '/': ['a', 'gone', 'b'],
  '/a': ['1', '2'],
  '/a/1': [],
  '/a/2': [],
  '/b': ['3'],
  '/b/3': [],
};

const visit: Visit<string> = async (path) => {
  const names = CHILDREN[path];
  return names === undefined ? null : { found: path, next: names.map((name) => joinPath(path, name)) };
};

it('reports a collected walk as partial only if a path was left out', async () => {
  const upTo = (most: number) =>
    collectFromTree(visit, 2, (level, { visits }) => level.slice(0, most - visits));
  expect(await upTo(7)).toMatchObject({ visits: 7, depth: 3, isPartial: false });
  expect(await upTo(5)).toMatchObject({ found: ['/', '/a', '/b', '/a/1'], visits: 5, isPartial: true });
});
