import type { ChildrenPage, StatView } from '@vivarium/contract';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import * as treeApi from '../../../src/shared/api/tree.ts';
import { ApiFault } from '../../../src/shared/http/fault.ts';
import { changeEmitter } from '../../../src/shared/stores/changes.ts';
import { TreeStore } from '../../../src/shared/stores/tree-store.ts';
import { shownByView } from '../../../src/shared/stores/znode-view.ts';

const stat: StatView = {
  czxid: '0x1',
  mzxid: '0x1',
  pzxid: '0x1',
  ctimeMs: 0,
  mtimeMs: 0,
  version: 0,
  cversion: 0,
  aversion: 0,
  ephemeralOwner: '0x1',
  dataLength: 0,
  numChildren: 0,
};

/** Returns a pending page of children and the function that resolves it. */
function pending(): { promise: Promise<ChildrenPage>; resolve: (page: ChildrenPage) => void } {
  let resolve: (page: ChildrenPage) => void = () => {};
  const promise = new Promise<ChildrenPage>((settle) => {
    resolve = settle;
  });
  return { promise, resolve };
}

let store: TreeStore;
beforeEach(() => {
  vi.stubGlobal('matchMedia', () => ({ matches: false }));
  store = new TreeStore();
  store.follow('rows');
});
afterEach(() => {
  store.stop();
  // The next tree is unrelated, so empty the store of znodes.
  changeEmitter.emit({ kind: 'reread' });
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

it('a child created while its folder loads keeps its stat', async () => {
  const read = pending();
  vi.spyOn(treeApi, 'fetchChildren').mockReturnValue(read.promise);
  const opened = store.open('/');
  changeEmitter.emit({ kind: 'znode', change: 'created', path: '/worker', stat: null });
  changeEmitter.emit({ kind: 'znode', change: 'stat', path: '/worker', stat });
  // Simulate a listing of the children that was read before `/worker` was created.
  read.resolve({ path: '/', stat, total: 0, rows: [], more: false, readAtMs: 0 });
  await opened;
  expect(store.model.rows().at(-1)).toMatchObject({ path: '/worker', stat });
});

it('a loaded stat is not replaced by an older one', async () => {
  const read = pending();
  vi.spyOn(treeApi, 'fetchChildren').mockReturnValue(read.promise);
  const opened = store.open('/');
  changeEmitter.emit({ kind: 'znode', change: 'stat', path: '/worker', stat });
  const listed = { ...stat, version: 1, mzxid: '0x2' };
  read.resolve({
    path: '/',
    stat,
    total: 1,
    rows: [{ name: 'worker', stat: listed }],
    more: false,
    readAtMs: 0,
  });
  await opened;
  expect(store.model.rows().at(-1)).toMatchObject({ path: '/worker', stat: listed });
});

it('a page of children that was read earlier does not undo newer stats', async () => {
  const read = pending();
  vi.spyOn(treeApi, 'fetchChildren').mockReturnValue(read.promise);
  const opened = store.open('/');
  const folder = { ...stat, cversion: 1, numChildren: 2 };
  const child = { ...stat, version: 1 };
  changeEmitter.emit({ kind: 'znode', change: 'stat', path: '/', stat: folder });
  changeEmitter.emit({ kind: 'znode', change: 'stat', path: '/worker', stat: child });
  read.resolve({ path: '/', stat, total: 1, rows: [{ name: 'worker', stat }], more: false, readAtMs: 0 });
  await opened;
  expect(store.model.rows()).toMatchObject([{ stat: folder }, { stat: child }]);
});

it('a change reaches all pages of a folder that are loading', async () => {
  const [first, second] = [pending(), pending()];
  vi.spyOn(treeApi, 'fetchChildren').mockReturnValueOnce(first.promise).mockReturnValueOnce(second.promise);
  const [opened, more] = [store.open('/'), store.more('/')];
  changeEmitter.emit({ kind: 'znode', change: 'created', path: '/worker', stat: null });
  const empty = { path: '/', stat, total: 0, rows: [], more: false, readAtMs: 0 };
  second.resolve(empty);
  await more;
  first.resolve(empty);
  await opened;
  expect(store.model.has('/worker')).toBe(true);
});

it('gives a selected child beyond the first page a row, without fetching the pages between', async () => {
  const first = { path: '/', stat, total: 300_000, rows: [{ name: 'a', stat }], more: true, readAtMs: 0 };
  const fetched = vi.spyOn(treeApi, 'fetchChildren').mockImplementation(async ({ path, after }) => {
    if (path === '/y') throw new ApiFault({ code: 'NONODE', meaning: '', next: '' });
    if (after !== undefined) return { ...first, total: 2, rows: [{ name: 'z', stat }], more: false };
    return path === '/' ? first : { ...first, path, total: 0, rows: [], more: false };
  });
  const rows = () => store.model.rows().map((row) => (row.kind === 'node' ? row.path : row.left));
  await store.reveal('/y');
  expect(rows()).toEqual(['/', '/a', 299_999]);
  await store.reveal('/z');
  expect(rows()).toEqual(['/', '/a', 299_998, '/z']);
  expect(fetched).toHaveBeenCalledTimes(3);
  await store.more('/');
  expect(rows()).toEqual(['/', '/a', '/z']);
});

it('asks for all ancestors of a deep znode before the first has answered', () => {
  const fetched = vi.spyOn(treeApi, 'fetchChildren').mockReturnValue(pending().promise);
  void store.reveal('/a/b/c');
  expect(fetched.mock.calls.map(([{ path }]) => path)).toEqual(['/', '/a', '/a/b']);
});

const listOf = (path: string, ...names: string[]): ChildrenPage => ({
  ...{ path, stat, total: names.length, more: false, readAtMs: 0 },
  rows: names.map((name) => ({ name, stat })),
});

it('a folder that is expanded again shows what changed while it was collapsed', async () => {
  const single = vi.spyOn(treeApi, 'fetchChildren').mockResolvedValue(listOf('/a', 'old'));
  await store.open('/a');
  store.close('/a');
  single.mockResolvedValue(listOf('/a', 'new'));
  await store.open('/a');
  expect(store.model.node('/a')?.names).toEqual(['new']);
});

it('follows a folder in view however many are expanded, and reads it again when it returns', async () => {
  const folders = Array.from({ length: 300 }, (_, index) => `/f${index}`);
  const fetched = vi
    .spyOn(treeApi, 'fetchChildren')
    .mockImplementation(async ({ path }) => listOf(path, 'old'));
  for (const path of ['/', ...folders]) await store.open(path);
  fetched.mockImplementation(async ({ path }) => listOf(path, path === '/' ? 'f0' : 'new'));
  vi.spyOn(treeApi, 'fetchChildLists').mockResolvedValue([]);
  store.show(['/f0/old']);
  await expect.poll(() => store.model.node('/f0')?.names).toEqual(['new']);
  expect([...shownByView.get().values()].at(-1)?.lists?.slice(0, 2)).toEqual(['/', '/f0']);
});

it('lists that were read ahead spare requests, and are not used after catching up', async () => {
  const single = vi.spyOn(treeApi, 'fetchChildren').mockResolvedValue(listOf('/a', 'new'));
  vi.spyOn(treeApi, 'fetchChildLists')
    .mockResolvedValueOnce([listOf('/', 'a'), listOf('/a', 'old')])
    .mockResolvedValueOnce([listOf('/', 'a', 'b')]);
  store.readAhead(1);
  await store.open('/');
  const caughtUp = store.catchUp();
  changeEmitter.emit({ kind: 'znode', change: 'created', path: '/c', stat: null });
  await caughtUp;
  expect(store.model.node('/')?.names).toEqual(['a', 'b', 'c']);
  expect(single).not.toHaveBeenCalled();
  await store.open('/a');
  expect(store.model.node('/a')?.names).toEqual(['new']);
});

it('catching up forgets a deleted folder, and shows why another cannot be read', async () => {
  vi.spyOn(treeApi, 'fetchChildren').mockRejectedValue(new Error('failed'));
  vi.spyOn(treeApi, 'fetchChildLists')
    .mockResolvedValueOnce([listOf('/', 'a', 'gone'), listOf('/a'), listOf('/gone')])
    .mockResolvedValueOnce([listOf('/', 'a')]);
  store.readAhead(1);
  for (const path of ['/', '/a', '/gone']) await store.open(path);
  await store.catchUp();
  expect(store.model.has('/gone')).toBe(false);
  expect(store.model.node('/a')?.fault).toBeTruthy();
});

it('keeps a list of children that is asked for while an earlier request is slow', async () => {
  const slow = pending();
  const empty = { path: '/', stat, total: 0, rows: [], more: false, readAtMs: 0 };
  vi.spyOn(treeApi, 'fetchChildren').mockReturnValueOnce(slow.promise).mockResolvedValue(empty);
  const opened = store.open('/');
  const reloaded = store.reload('/');
  slow.resolve({ ...empty, total: 1, rows: [{ name: 'gone', stat }] });
  await Promise.all([opened, reloaded]);
  expect(store.model.has('/gone')).toBe(false);
});

it.each(['name', 'newest'] as const)(
  'keeps a later page when that of an earlier reload is slow, by %s',
  async (order) => {
    const first = { ...listOf('/', 'a'), total: 2, more: true };
    const second = (name: string) => ({ ...listOf('/', name), total: 2 });
    const slow = pending();
    const seconds = [second('old'), slow.promise, second('new')];
    vi.spyOn(treeApi, 'fetchChildren').mockImplementation(async ({ after }) =>
      after === undefined ? first : seconds.shift()!,
    );
    store.model.setOrder(order);
    await store.open('/');
    await store.more('/');
    const earlier = store.reload('/');
    await new Promise((resolve) => setImmediate(resolve));
    const later = store.reload('/');
    slow.resolve(second('old'));
    await Promise.all([earlier, later]);
    expect(store.model.node('/')?.names).toEqual(['a', 'new']);
  },
);

it('refreshes the later pages of a folder whose children change faster than they are read', async () => {
  const first = { ...listOf('/', 'a'), total: 2, more: true };
  const turn = () => new Promise((resolve) => setImmediate(resolve));
  let name = 'old';
  vi.spyOn(treeApi, 'fetchChildren').mockImplementation(async ({ after }) => {
    for (let turns = 0; turns < 3; turns += 1) await turn();
    return after === undefined ? first : { ...listOf('/', name), total: 2 };
  });
  await store.open('/');
  await store.more('/');
  name = 'new';
  for (let events = 0; events < 20; events += 1) {
    changeEmitter.emit({ kind: 'znode', change: 'children', path: '/', stat: null });
    await turn();
  }
  expect(store.model.node('/')?.names).toEqual(['a', 'new']);
  store.close('/');
});

it('reads the folders of the last visit in one request, except those inside a collapsed folder', async () => {
  const pageOf = (path: string): ChildrenPage => ({
    path,
    stat,
    total: 0,
    rows: [],
    more: false,
    readAtMs: 0,
  });
  const single = vi.spyOn(treeApi, 'fetchChildren').mockImplementation(async ({ path }) => pageOf(path));
  const lists = vi.spyOn(treeApi, 'fetchChildLists').mockImplementation(async (paths) => paths.map(pageOf));
  const opened = store.open('/');
  store.reopen(['/', '/a', '/a/b', '/collapsed/c']);
  await opened;
  expect(single.mock.calls).toEqual([[{ path: '/' }]]);
  expect(lists.mock.calls).toEqual([[['/a', '/a/b']]]);
  expect([...shownByView.get().values()].flatMap((shown) => shown.lists)).toEqual(['/', '/a', '/a/b']);
});
