import { type ChildrenPage, PAGE_ROWS } from '@vivarium/contract';
import { DataTree } from '@vivarium/engine';
import { ZERO_ZXID } from '@vivarium/jute';
import { ReplicaReader, TreeReplica } from '@vivarium/observe';
import { describe, expect, it } from 'vitest';
import { Entries } from '../../../../packages/observe/test/entries.ts';
import { replicaTree } from '../../src/tree/replica-tree.ts';
import { ZnodeReader } from '../../src/tree/znode-reader.ts';

const emptyTree = (): TreeReplica =>
  new TreeReplica({ tree: new DataTree(1), sessions: new Map(), lastZxid: ZERO_ZXID });

it('lists no child from the replica in an older state than the session has seen', async () => {
  const [ensemble, replica, entries] = [emptyTree(), emptyTree(), new Entries()];
  for (const { zxid, entry } of [entries.create('/a'), entries.create('/a/b')])
    for (const tree of [ensemble, replica]) tree.apply(zxid, entry);
  const late = entries.set('/a/b', 'new', 1);
  ensemble.apply(late.zxid, late.entry);
  const reader = new ZnodeReader({
    tree: replicaTree(() => new ReplicaReader(ensemble, () => [])),
    replica: () => new ReplicaReader(replica, () => []),
    seenZxid: () => ensemble.zxid,
    wallMs: Date.now,
  });
  setImmediate(() => replica.apply(late.zxid, late.entry));
  expect((await reader.children('/a', undefined)).rows).toMatchObject([{ name: 'b', stat: { version: 1 } }]);
});

/** Creates `/p` with the children `n0`, `n1` and so on, the last one first, and a reader that uses `source`. */
function folderOf(count: number, source: ChildrenPage['readFrom']) {
  const [tree, entries] = [emptyTree(), new Entries()];
  const apply = ({ zxid, entry }: ReturnType<Entries['create']>) => tree.apply(zxid, entry);
  const names = Array.from({ length: count }, (_, index) => `n${index}`);
  apply(entries.create('/p'));
  for (const name of names.toReversed()) apply(entries.create(`/p/${name}`));
  const replica = new ReplicaReader(tree, () => []);
  const reader = new ZnodeReader({
    tree: replicaTree(() => replica),
    replica: () => (source === 'replica' ? replica : null),
    wallMs: Date.now,
  });
  return { names, reader, entries, apply };
}

const namesIn = ({ rows }: ChildrenPage): string[] => rows.map(({ name }) => name);

describe.each(['connection', 'replica'] as const)('pages of children from the %s', (readFrom) => {
  it.each([0, PAGE_ROWS, PAGE_ROWS + 1, 2 * PAGE_ROWS])(
    'list each of %i children once, 2 before 10, and end with the last child',
    async (total) => {
      const { names, reader } = folderOf(total, readFrom);
      for (let from = 0; from < Math.max(total, 1); from += PAGE_ROWS) {
        const page = await reader.children('/p', names[from - 1]);
        expect(namesIn(page)).toEqual(names.slice(from, from + PAGE_ROWS));
        expect(page).toMatchObject({ readFrom, total, more: total > from + PAGE_ROWS });
      }
      expect(await reader.children('/p', names.at(-1))).toMatchObject({ rows: [], more: false });
    },
  );

  it.each([2, PAGE_ROWS, PAGE_ROWS + 1])('list %i children by descending name', async (total) => {
    const { names, reader } = folderOf(total, readFrom);
    const first = await reader.children('/p', undefined, { isDescending: true });
    const second = await reader.children('/p', namesIn(first).at(-1), { isDescending: true });
    expect([first, second].flatMap(namesIn)).toEqual(names.toReversed());
    expect([first.more, second.more]).toEqual([total > PAGE_ROWS, false]);
  });

  it('continue after a child that was deleted since the first page, and include a new one', async () => {
    const { names, reader, entries, apply } = folderOf(PAGE_ROWS + 1, readFrom);
    const last = namesIn(await reader.children('/p', undefined)).at(-1);
    apply(entries.delete(`/p/${last}`));
    apply(entries.create('/p/z'));
    expect(namesIn(await reader.children('/p', last))).toEqual([names.at(-1), 'z']);
  });

  it('list each child once if they are requested by creation time, which only a replica can sort', async () => {
    const { names, reader } = folderOf(PAGE_ROWS + 2, readFrom);
    const first = namesIn(await reader.children('/p', undefined, { order: 'ctime' }));
    const second = namesIn(await reader.children('/p', first.at(-1), { order: 'ctime' }));
    expect([...first, ...second]).toEqual(readFrom === 'replica' ? names.toReversed() : names);
  });
});
