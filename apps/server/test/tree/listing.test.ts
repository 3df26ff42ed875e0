import type { Stat } from '@vivarium/jute';
import { DAY_MS } from '@vivarium/timeline';
import { describe, expect, it } from 'vitest';
import { ChangeTimes } from '../../src/tree/listing/change-times.ts';
import { ChildListing } from '../../src/tree/listing/listing.ts';

const NOW_MS = 100 * DAY_MS;

/** Returns the stat of a znode that transaction `zxid` created on `day`. */
function made(zxid: number, day: number, more: object = {}): Stat {
  const zxids = { czxid: zxid, mzxid: zxid, pzxid: zxid };
  const versions = { version: 0, cversion: 0, aversion: 0 };
  const rest = {
    ctime: day * DAY_MS,
    mtime: day * DAY_MS,
    ephemeralOwner: 0n,
    dataLength: 0,
    numChildren: 0,
  };
  return { ...zxids, ...versions, ...rest, ...more } as Stat;
}

describe('the time of the last change', () => {
  const times = new ChangeTimes();
  for (const stat of [made(0, 0), made(10, 1), made(20, 10), made(20, 10), made(30, 80), made(40, 90)])
    times.see(stat);

  it.each([
    ['is mtime if no child changed later', 10, 1, 1, true],
    ['lies between the neighbouring transactions', 15, 1, 10, true],
    ['is exact if a znode has the same zxid', 20, 10, 10, true],
    ['is unknown if the neighbours lie on both sides of the limit', 25, 10, 80, null],
    ['is recent although the data is old', 35, 80, 90, false],
    ['has no upper bound after the last known transaction', 45, 90, null, false],
  ])('%s', (_, pzxid, fromDay, toDay, isUnchanged) => {
    const stat = made(10, 1, { pzxid });
    expect(times.of(stat)).toEqual({ fromMs: fromDay * DAY_MS, toMs: toDay && toDay * DAY_MS });
    expect(times.isUnchanged(stat, 30, NOW_MS)).toBe(isUnchanged);
  });

  it('is not taken for old only because nothing later is known', () => {
    expect(times.isUnchanged(made(10, 1, { pzxid: 45 }), 5, NOW_MS)).toBeNull();
  });
});

describe('a listing', () => {
  const values: Record<string, string> = { a: 'Zebra', b: 'apple', d: '\0\u0001', secret: 'banana' };
  const sized = (name: string) => ({ dataLength: values[name]?.length ?? 0 });
  const listing = new ChildListing({
    path: '/p',
    parent: made(1, 1),
    readAtMs: NOW_MS,
    children: [
      { name: 'a', stat: made(2, 2, sized('a')) },
      { name: 'b', stat: made(3, 3, { ...sized('b'), pzxid: 5, numChildren: 2 }) },
      { name: 'closed', stat: null },
      { name: 'd', stat: made(4, 4, { ...sized('d'), ephemeralOwner: 7n }) },
      { name: 'secret', stat: made(6, 99, sized('secret')) },
    ],
    dataOf: (name) => Buffer.from(values[name] ?? ''),
    isMasked: (path) => path === '/p/secret',
  });
  const names = async (query: Parameters<ChildListing['rows']>[0]) =>
    (await listing.rows(query)).rows.map(({ name }) => name).join(' ');

  it('filters by name, value, children, owner and age', async () => {
    expect(await names({ text: 'ZEB' })).toBe('a');
    expect(await names({ text: 'clo' })).toBe('closed');
    expect(await names({ childless: 'true', kind: 'persistent' })).toBe('a secret');
    expect(await names({ days: '30' })).toBe('a d');
    expect(await listing.rows({ days: '30' })).toMatchObject({ undated: 1, ephemeral: 1, bytes: 5 });
  });

  const numbered = new ChildListing({
    path: '/p',
    parent: made(1, 1),
    readAtMs: NOW_MS,
    children: ['dubbo%3A%2F%2Fh%3Fa%3D1', 'old-order-19', 'order-2', 'order-19', 'order-190'].map((name) => ({
      name,
      stat: made(2, 2),
    })),
    dataOf: () => null,
    isMasked: () => false,
  });

  it.each([
    ['order-', 'old-order-19 order-2 order-19 order-190'],
    ['ORDER-19*', 'order-19 order-190'],
    ['order-?', 'order-2'],
    ['://h?a=1', 'dubbo%3A%2F%2Fh%3Fa%3D1'],
  ])('finds %s as a part, a glob or a decoded name', async (text, found) => {
    expect((await numbered.rows({ text })).rows.map(({ name }) => name).join(' ')).toBe(found);
  });

  it('neither shows, matches nor sorts by a masked value', async () => {
    const [row] = (await listing.rows({ text: 'secret' })).rows;
    expect(row).toMatchObject({ text: null, isMasked: true });
    expect(await listing.rows({ text: 'banana' })).toMatchObject({ matches: 0, unsearched: 2 });
    expect(await names({ sort: 'value' })).toBe('d a b closed secret');
    expect(await names({ sort: 'value', descending: 'true' })).toBe('b a d closed secret');
    expect(await listing.selected({ names: [], all: { text: 'banana' } })).toEqual([]);
  });

  it('sorts by the later of the last data change and the last child change', async () => {
    expect(await names({ sort: 'changed' })).toBe('a d b secret closed');
  });

  it.each([
    ['created', 'a c b'],
    ['changed', 'b a c'],
    ['size', 'b c a'],
    ['children', 'c a b'],
    ['owner', 'c b a'],
  ] as const)('sorts by the column %s', async (sort, order) => {
    const children = [
      { name: 'a', stat: made(2, 2, { mzxid: 8, dataLength: 100, numChildren: 9, ephemeralOwner: 3n }) },
      { name: 'b', stat: made(4, 2, { mzxid: 7, dataLength: 9, numChildren: 10, ephemeralOwner: 2n }) },
      { name: 'c', stat: made(3, 2, { mzxid: 9, dataLength: 10, numChildren: 0, ephemeralOwner: 1n }) },
    ];
    const parent = { path: '/p', parent: made(1, 1), readAtMs: NOW_MS };
    const { rows } = await new ChildListing({
      ...parent,
      children,
      dataOf: () => null,
      isMasked: () => false,
    }).rows({
      sort,
    });
    expect(rows.map(({ name }) => name).join(' ')).toBe(order);
  });

  it('selects ephemerals only by name', async () => {
    const selected = async (...named: string[]) =>
      (await listing.selected({ names: named, all: {}, except: ['b'] })).map(({ name }) => name);
    expect(await selected()).toEqual(['a', 'secret']);
    expect(await selected('d', 'no child')).toEqual(['a', 'd', 'secret']);
  });
});
