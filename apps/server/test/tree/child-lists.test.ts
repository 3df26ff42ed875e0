import { CHILD_LISTS_MAX, type ChildrenPage } from '@vivarium/contract';
import { expect, it } from 'vitest';
import { readChildLists } from '../../src/tree/child-lists.ts';

/** Returns the paths that are listed in an endless tree, in which each znode has `width` children and `/1` is denied. */
async function listed(width: number, depth: number): Promise<string[]> {
  const rows = Array.from({ length: width }, (_, index) => ({
    name: String(index),
    stat: { numChildren: width },
  }));
  const children = async (path: string) => {
    if (path === '/1') throw new Error('denied');
    return { path, rows } as ChildrenPage;
  };
  return (await readChildLists({ children }, ['/'], depth)).map(({ path }) => path);
}

it('lists children down to the asked depth, without those that cannot be read', async () => {
  expect(await listed(2, 0)).toEqual(['/']);
  expect(await listed(2, 2)).toEqual(['/', '/0', '/0/0', '/0/1']);
});

it('limits the lists and the rows that one request reads, and enters no wide znode', async () => {
  expect(await listed(3, 10)).toHaveLength(CHILD_LISTS_MAX);
  expect((await listed(50, 10)).length).toBeLessThanOrEqual(20);
  expect(await listed(61, 10)).toEqual(['/']);
});
