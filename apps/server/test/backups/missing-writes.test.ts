import type { StoredZnode } from '@vivarium/host';
import { expect, it } from 'vitest';
import { fatesOf } from '../../src/backups/compare/missing-writes.ts';
import type { TreeReader } from '../../src/tree/tree-reader.ts';

type Tree = Readonly<Record<string, Partial<StoredZnode> | 'NOAUTH'>>;

const USUAL: StoredZnode = {
  data: Buffer.from('a'),
  version: 3,
  ctime: 1,
  mtime: 5,
  isEphemeral: false,
  deletes: 0,
};
const OTHER = Buffer.from('b');
const COPY = { '/': {}, '/x': {}, '/x/y': {}, '/lock': { isEphemeral: true } };

function readerOf(tree: Tree): TreeReader {
  const data = async (path: string) => {
    const found = tree[path] ?? 'NONODE';
    if (typeof found === 'string') return found;
    const znode = { ...USUAL, ...found };
    return {
      data: znode.data,
      stat: { ...znode, cversion: 2 * znode.deletes, numChildren: 0, dataLength: 1 },
    };
  };
  return { data, stat: async () => ({ dataLength: 1 }) } as unknown as TreeReader;
}

it.each<[string, Tree, object]>([
  ['an equal tree', COPY, {}],
  ['an empty tree', { '/': {} }, { missing: ['/x', '/x/y'] }],
  ['a subtree that a client has deleted', { '/': { deletes: 2 } }, { superseded: ['/x', '/x/y'] }],
  ['a delete that was that of an ephemeral', { '/': { deletes: 1 } }, { missing: ['/x', '/x/y'] }],
  ['a later value', { ...COPY, '/x': { data: OTHER, version: 4, mtime: 6 } }, { superseded: ['/x'] }],
  ['an earlier value', { ...COPY, '/x': { data: OTHER, version: 2 } }, { different: ['/x'] }],
  ['another value of the same version', { ...COPY, '/x': { data: OTHER } }, { different: ['/x'] }],
  ['a restored znode', { ...COPY, '/x/y': { ctime: 9, version: 0 } }, {}],
  [
    'deletes below another znode of that name',
    { '/': {}, '/x': { ctime: 9, deletes: 7 } },
    { missing: ['/x/y'] },
  ],
  ['a znode that the login cannot read', { ...COPY, '/x': 'NOAUTH' }, { unreadable: ['/x'] }],
])('compares a copy with %s', async (_, served, expected) => {
  const stored = new Map(Object.entries(COPY).map(([path, more]) => [path, { ...USUAL, ...more }]));
  const none = { superseded: [], missing: [], different: [], unreadable: [] };
  expect(await fatesOf(stored, readerOf(served))).toMatchObject({ ...none, ...expected });
});

it('lets no delete or later version hide a write in an exact comparison', async () => {
  const stored = new Map(['/', '/x', '/y'].map((path) => [path, USUAL]));
  const served = readerOf({ '/': { deletes: 5 }, '/y': { data: OTHER, version: 9 } });
  expect(await fatesOf(stored, served, true)).toMatchObject({ missing: ['/x'], different: ['/y'] });
});
