import { Perms } from '@vivarium/jute';
import { expect, it, vi } from 'vitest';
import { TreeIndex, type TreeIndexDeps } from '../../src/tree/index/tree-index.ts';
import { orThrow, type TreeReader } from '../../src/tree/tree-reader.ts';
import { ModelLink } from './model-link.ts';
import { ModelTree } from './model-tree.ts';

const USER = { priority: 'user' } as const;
const INSTANT = { waitedMs: () => 0, rest: async () => undefined };

const indexOf = (tree: TreeReader, deps: Partial<TreeIndexDeps> = {}) =>
  new TreeIndex({ tree, clock: INSTANT, wallMs: () => 0, ...deps });

/** Creates a folder with values of one size, and returns the paths of its children. */
function fill(tree: ModelTree, folder: string, count: number, bytes: number): string[] {
  const paths = Array.from({ length: count }, (_, index) => `${folder}/n${index}`);
  tree.create(folder);
  for (const path of paths) tree.create(path, 'x'.repeat(bytes));
  return paths;
}

it('reads values in place of stats only where similar znodes have proved small', async () => {
  const tree = new ModelTree();
  tree.create('/app');
  const folders = {
    '/app/small': fill(tree, '/app/small', 2_000, 20),
    '/app/large': fill(tree, '/app/large', 600, 2_000),
  };
  const reader = tree.reader();
  const data = vi.spyOn(reader, 'data');
  const view = indexOf(reader).view(async (indexed) => {
    for (const [folder, paths] of Object.entries(folders)) {
      await indexed.children(folder);
      await Promise.all(paths.map((path) => indexed.stat(path)));
    }
  });
  await view.read(USER);
  expect(data.mock.calls.length).toBeGreaterThan(1_200);
  expect(data.mock.calls.filter(([path]) => path.startsWith('/app/large'))).toEqual([]);
});

it.each([10, 30, 60].flatMap((kBs) => [0, 8_000, 16_000, 20_000].map((burst) => ({ kBs, burst }))))(
  'requests no value of unknown size at $kBs kB/s, although $burst bytes pass at once',
  async ({ kBs, burst }) => {
    const tree = new ModelTree();
    const paths = fill(tree, '/app', 1_000, 20);
    const link = new ModelLink({ kBs, burst });
    const reader = tree.reader((_, bytes) => link.carry(bytes));
    const data = vi.spyOn(reader, 'data');
    const view = indexOf(reader, { clock: link }).view(async (indexed) => {
      await indexed.children('/app');
      await Promise.all(paths.map((path) => indexed.stat(path)));
    });
    expect(await view.read(USER)).toMatchObject({ is: 'current' });
    expect(data.mock.calls.length).toBe(0);
  },
);

it('does not count an unsent read as proof of a fast link', async () => {
  const tree = new ModelTree();
  fill(tree, '/app', 2, 500_000);
  const reader = tree.reader();
  const [stat, data] = [vi.spyOn(reader, 'stat'), vi.spyOn(reader, 'data')];
  const index = indexOf(reader);
  const closed = index.view(async (indexed): Promise<void> => {
    await indexed.stat('/app/n0');
    const queued = indexed.data('/app/n0');
    closed.close();
    await queued;
  });
  await closed.read(USER);
  await index.view((indexed) => indexed.data('/app/n1')).read(USER);
  expect(data).not.toHaveBeenCalledWith('/app/n0');
  expect(stat).toHaveBeenCalledWith('/app/n1');
});

it.each([10, 30, 300])('measures a link of %i kB/s by a read that was abandoned on its way', async (kBs) => {
  const tree = new ModelTree();
  fill(tree, '/app', 1, 200_000);
  const link = new ModelLink({ kBs });
  const rest = vi.spyOn(link, 'rest');
  const reader = tree.reader((_, bytes) => {
    link.carry(bytes);
    if (bytes > 200_000) closed.close();
  });
  const index = indexOf(reader, { clock: link });
  const closed = index.view((indexed) => indexed.data('/app/n0'));
  await closed.read(USER);
  await index.view((indexed) => indexed.stat('/app')).read(USER);
  expect(rest).toHaveBeenCalledOnce();
});

it.each([
  { perms: Perms.all, stats: 0 },
  { perms: Perms.admin, stats: 1 },
])('requests $stats stats beside an ACL with the permissions $perms', async ({ perms, stats }) => {
  const reader = new ModelTree().reader();
  const read = { acl: [{ scheme: 'world', id: 'anyone', perms }], stat: orThrow(await reader.stat('/')) };
  const stat = vi.spyOn(reader, 'stat');
  const view = indexOf({ ...reader, acl: async () => read }).view((indexed) => indexed.acl('/'));
  expect(await view.read(USER)).toEqual({ is: 'current', value: read });
  expect(stat).toHaveBeenCalledTimes(stats);
});

it('polls the parts of a view without a watch only after the zxid has risen', async () => {
  const tree = new ModelTree();
  const paths = fill(tree, '/app', 100, 1);
  const seen = { nowMs: 0, zxid: 0, reads: 0 };
  const reader = tree.reader(() => Object.assign(seen, { zxid: tree.zxid, reads: seen.reads + 1 }));
  const index = indexOf(reader, { feed: () => null, zxid: () => seen.zxid, wallMs: () => seen.nowMs });
  const size = { read: async (path: string, from: TreeReader) => orThrow(await from.stat(path)).dataLength };
  const view = index.view(async (indexed) => {
    await indexed.stat('/app');
    return (await indexed.parts(size, paths)).at(-1);
  });
  const poll = () => {
    Object.assign(seen, { nowMs: seen.nowMs + 61_000, reads: 0 });
    return view.read(USER);
  };
  await poll();
  expect(await poll()).toEqual({ is: 'stale', value: 1, sinceMs: seen.nowMs, overdueSinceMs: null });
  expect(seen.reads).toBe(1);
  tree.set('/app/n99', 'xx');
  expect(await poll()).toMatchObject({ value: 2 });
});
