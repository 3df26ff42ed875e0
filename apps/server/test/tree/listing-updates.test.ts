import type { ListingView } from '@vivarium/contract';
import { DataTree } from '@vivarium/engine';
import { nameOf, type Stat, ZERO_ZXID } from '@vivarium/jute';
import { ReplicaReader, TreeReplica } from '@vivarium/observe';
import { expect, it, onTestFinished } from 'vitest';
import { Entries } from '../../../../packages/observe/test/entries.ts';
import { ListingCache } from '../../src/tree/listing/listings.ts';
import { replicaTree } from '../../src/tree/replica-tree.ts';
import type { TreeReader } from '../../src/tree/tree-reader.ts';

const CHILDREN = 3_000;

async function folder() {
  const values = new Map(Array.from({ length: CHILDREN }, (_, index) => [`k${index}`, 'old']));
  const stat = (numChildren = 0) =>
    ({ czxid: 1, mzxid: 1, pzxid: 1, dataLength: 3, ephemeralOwner: 0n, numChildren }) as Stat;
  const reads: string[] = [];
  const tree: TreeReader = {
    stat: async () => stat(values.size),
    children: async () => ({ children: [...values.keys()], stat: stat(values.size) }),
    acl: async () => 'NOAUTH',
    async data(path) {
      reads.push(nameOf(path));
      const value = values.get(nameOf(path));
      return value === undefined ? 'NONODE' : { data: Buffer.from(value), stat: stat() };
    },
  };
  const listings = new ListingCache({ tree, replica: () => null, isMasked: () => false, wallMs: () => 0 });
  onTestFinished(() => listings.close());
  const { id } = await listings.open('/f', false);
  await expect.poll(() => listings.progress(id).state).toBe('ready');
  reads.length = 0;
  const write = (change: 'created' | 'changed' | 'deleted', name: string): void => {
    if (change === 'deleted') values.delete(name);
    else values.set(name, 'new');
    listings.note({ kind: 'znode', change, path: `/f/${name}`, stat: null }, null);
  };
  return {
    listings,
    id,
    values,
    reads,
    write,
    update: (): Promise<ListingView> => listings.update('/f', id, true),
  };
}

it('updates a listing by reading only the changed children, and leaves the shown one as it was', async () => {
  const { listings, id, reads, write, update } = await folder();
  write('created', 'k1a');
  write('changed', 'k1');
  write('deleted', 'k0');
  const { rows, added } = await listings.get((await update()).id).rows({}, listings.get(id));
  expect(rows.slice(0, 3).map(({ name, text }) => `${name} ${text}`)).toEqual([
    'k1 new',
    'k1a new',
    'k2 old',
  ]);
  expect([reads, added]).toEqual([['k1', 'k1a'], 1]);
  for (let updates = 0; updates < 20; updates += 1) {
    write('changed', 'k1');
    await update();
  }
  expect((await listings.get(id).rows({})).rows[1]).toMatchObject({ name: 'k1', text: 'old' });
});

it.each([
  [{}, [4, 5, 5]],
  [{ descending: 'true' }, [CHILDREN - 6, CHILDREN - 6, CHILDREN - 7]],
  [{ sort: 'value' }, [5, null, 0]],
  [{ text: 'new' }, [0, 0, 0]],
] as const)(
  'locates a kept, a deleted and a changed child among the matches of %j',
  async (query, places) => {
    const { listings, write, update } = await folder();
    write('deleted', 'k5');
    write('changed', 'k6');
    const listing = listings.get((await update()).id);
    expect(await listing.rows({ ...query, locate: 'k4/k5/k6' })).toMatchObject({ rows: [], places });
  },
);

it('reads a child again that changed while its listing was being opened', async () => {
  const { listings, reads, write, update } = await folder();
  const opening = listings.open('/f', false);
  write('changed', 'k1');
  const { id } = await opening;
  await expect.poll(() => listings.progress(id).state).toBe('ready');
  reads.length = 0;
  await update();
  expect(reads).toEqual(['k1']);
});

it('says what a listing lacks until it has caught up with a burst of writes', async () => {
  const { write, update } = await folder();
  for (let index = 0; index < 300; index += 1) {
    write('changed', `k${index}`);
    write('created', `n${index}`);
  }
  const views = [await update(), await update(), await update()];
  expect(views.map(({ behind }) => behind)).toEqual(['names', 'values', undefined]);
  expect(views[1]?.total).toBe(CHILDREN + 300);
});

it('reads only the names of a large folder after a gap in the events, and says so', async () => {
  const { listings, values, reads, update } = await folder();
  values.delete('k5');
  listings.note({ kind: 'reread' }, null);
  expect(await update()).toMatchObject({ total: CHILDREN - 1, behind: 'values' });
  expect(reads).toEqual([]);
});

it('updates a listing from the ensemble after an event without a zxid, which the replica may lack', async () => {
  const emptyTree = () =>
    new TreeReplica({ tree: new DataTree(1), sessions: new Map(), lastZxid: ZERO_ZXID });
  const [ensemble, replica, entries] = [emptyTree(), emptyTree(), new Entries()];
  for (const { zxid, entry } of [entries.create('/f'), entries.create('/f/k', 'old')])
    for (const tree of [ensemble, replica]) tree.apply(zxid, entry);
  const listings = new ListingCache({
    tree: replicaTree(() => new ReplicaReader(ensemble, () => [])),
    replica: () => new ReplicaReader(replica, () => []),
    isMasked: () => false,
    wallMs: () => 0,
  });
  onTestFinished(() => listings.close());
  const { id } = await listings.open('/f', false);
  const late = entries.set('/f/k', 'new', 1);
  ensemble.apply(late.zxid, late.entry);
  listings.note({ kind: 'znode', change: 'changed', path: '/f/k', stat: null }, null);
  const updated = await listings.update('/f', id, false);
  expect((await listings.get(updated.id).rows({})).rows).toMatchObject([{ name: 'k', text: 'new' }]);
});
