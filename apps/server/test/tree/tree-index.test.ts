import { describe, expect, it } from 'vitest';
import { isRead } from '../../src/tree/index/index-result.ts';
import { SPOT_CHECK_MS, TreeIndex, type TreeIndexDeps } from '../../src/tree/index/tree-index.ts';
import { maskedTree } from '../../src/tree/masked-tree.ts';
import { orThrow, type TreeReader } from '../../src/tree/tree-reader.ts';
import { ModelLink } from './model-link.ts';
import { ModelTree } from './model-tree.ts';

const USER = { priority: 'user' } as const;
const INSTANT = { waitedMs: () => 0, rest: async () => undefined };
const SIZE = { read: async (path: string, tree: TreeReader) => orThrow(await tree.data(path)).data?.length };

/** Returns a view of the sizes of znodes that have values of these sizes. */
function sizesIn(sizes: readonly number[], deps: (tree: ModelTree) => Partial<TreeIndexDeps> = () => ({})) {
  const tree = new ModelTree();
  const paths = sizes.map((_, position) => `/n${position}`);
  for (const [position, size] of sizes.entries()) tree.create(`/n${position}`, 'x'.repeat(size));
  const index = new TreeIndex({ tree: tree.reader(), clock: INSTANT, wallMs: () => 7, ...deps(tree) });
  return { tree, index, view: index.view((indexed) => indexed.parts(SIZE, paths)) };
}

describe('the index of the tree', () => {
  it('says whether an answer is unread, current, stale or denied', async () => {
    const { tree, index, view } = sizesIn([1]);
    expect(view.latest).toEqual({ is: 'unread' });
    expect(await view.read(USER)).toEqual({ is: 'current', value: [1] });
    tree.toggleAcl('/n0');
    index.changed('/n0', false);
    expect(view.latest).toEqual({ is: 'stale', value: [1], sinceMs: 7, overdueSinceMs: null });
    expect(await view.read(USER)).toEqual({ is: 'denied' });
  });

  it('does not keep a refusal of a value whose ACL was opened during the read', async () => {
    let isOpened = false;
    const { tree, view } = sizesIn([3], (model) => ({
      tree: model.reader((_, bytes) => {
        // Only the reply to `data` counts the value's bytes.
        if (!isOpened && bytes > 110 + '/n0'.length) isOpened = model.toggleAcl('/n0');
      }),
    }));
    tree.guardsStats = false;
    tree.toggleAcl('/n0');
    expect(await view.read(USER)).toEqual({ is: 'current', value: [3] });
  });

  it('reads only for a user if background reads are off', async () => {
    const { index, view } = sizesIn([1], () => ({ readsInBackground: false }));
    expect(await view.read({ priority: 'verdict' })).toEqual({ is: 'unread' });
    expect(index.size.znodes).toBe(0);
    expect(await view.read(USER)).toEqual({ is: 'current', value: [1] });
  });

  it('drops a value that is masked while it is being read', async () => {
    let isMasked = false;
    const { index } = sizesIn([5], (tree) => ({ tree: maskedTree(tree.reader(), () => isMasked) }));
    const view = index.view(async (tree) => {
      const read = await tree.data('/n0');
      if (!isMasked) index.forgetValues();
      isMasked = true;
      return read;
    });
    expect(await view.read(USER)).toMatchObject({ is: 'current', value: { data: null, isMasked: true } });
  });

  it('leaves unread what does not fit into its memory, and does not keep requesting it', async () => {
    let reads = 0;
    const { index, view } = sizesIn(Array(600).fill(10_000), (tree) => ({
      tree: tree.reader(() => reads++),
      memoryBytesMax: 1_000_000,
    }));
    const result = await view.read(USER);
    expect(result.is).toBe('stale');
    expect(new Set(isRead(result) ? result.value : [])).toEqual(new Set([10_000, null]));
    expect(index.size.bytes).toBeLessThanOrEqual(1_000_000);
    reads = 0;
    await view.read(USER);
    expect(reads).toBe(0);
    expect((await index.view((tree) => tree.children('/')).read(USER)).is).toBe('current');
  });

  it('notices that an unreadable znode was deleted, which sends no event', async () => {
    let nowMs = 0;
    const { tree, index } = sizesIn(Array(100).fill(1), () => ({
      readsFromMemory: () => false,
      wallMs: () => nowMs,
    }));
    tree.toggleAcl('/n99');
    const view = index.view(async (indexed) => {
      for (let position = 0; position < 100; position += 1) await indexed.data(`/n${position}`);
      return orThrow(await indexed.children('/')).children.length;
    });
    await view.read(USER);
    tree.delete('/n99');
    nowMs += SPOT_CHECK_MS;
    await expect.poll(() => view.read(USER), { timeout: 30_000 }).toEqual({ is: 'current', value: 99 });
  });

  it('spot-checks only znodes that a view still uses', async () => {
    let nowMs = 0;
    const read: string[] = [];
    const { tree, index } = sizesIn(Array(20).fill(1), (model) => ({
      tree: model.reader((path) => void read.push(path)),
      readsFromMemory: () => false,
      wallMs: () => nowMs,
    }));
    const view = index.view(async (indexed) => {
      for (const name of orThrow(await indexed.children('/')).children) await indexed.data(`/${name}`);
    });
    const wait = async (checks: number): Promise<void> => {
      for (let check = 0; check < checks; check += 1) {
        nowMs += SPOT_CHECK_MS;
        await view.read(USER);
        await new Promise(setImmediate);
      }
    };
    await wait(3);
    for (let position = 1; position < 20; position += 1) {
      tree.delete(`/n${position}`);
      index.changed(`/n${position}`, true);
    }
    await wait(1);
    read.length = 0;
    await wait(6);
    expect(new Set(read)).toEqual(new Set(['/', '/n0']));
  });

  it.each([
    { kBs: 30, sizeAt: (at: number) => (at % 100 === 99 ? 900_000 : at < 600 ? 80 : 20_000) },
    { kBs: 1_000, sizeAt: () => 50_000 },
  ])('never occupies a link of $kBs kB/s for more than 1.2 s', async ({ kBs, sizeAt }) => {
    const sizes = Array.from({ length: 900 }, (_, index) => sizeAt(index));
    const link = new ModelLink({ kBs, roundTripMs: 100 });
    const { view } = sizesIn(sizes, (tree) => ({
      tree: tree.reader((_, bytes) => link.carry(bytes)),
      aside: tree.reader((_, bytes) => {
        link.nowMs += bytes / kBs;
      }),
      clock: link,
    }));
    expect(await view.read(USER)).toEqual({ is: 'current', value: sizes });
    expect(link.longestMs).toBeLessThan(1_200);
  });
});
