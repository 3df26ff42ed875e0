import { OPEN_ACL } from '@vivarium/client';
import type { StoredZnode } from '@vivarium/host';
import { nameOf, parentOf } from '@vivarium/jute';
import type { TreeReader } from '../../src/tree/tree-reader.ts';

/** A transaction. Its zxid is also its time, and the value that it writes. */
export interface Write {
  readonly op: 'create' | 'set' | 'delete';
  readonly path: string;
  readonly zxid: number;
}

const FOLDERS = ['/', '/orders', '/jobs'];
const EMPTY: StoredZnode = {
  data: null,
  version: 0,
  ctime: 0,
  mtime: 0,
  isEphemeral: false,
  deletes: 0,
  pzxid: 0,
  acl: OPEN_ACL,
  counter: 0,
};

/** Replays writes, with the counters that ZooKeeper keeps. */
export function treeOf(writes: Iterable<Write>): Map<string, StoredZnode> {
  const tree = new Map(FOLDERS.map((path) => [path, EMPTY]));
  for (const { op, path, zxid } of [...writes].sort((a, b) => a.zxid - b.zxid)) {
    const [znode, parent = EMPTY] = [tree.get(path), tree.get(parentOf(path))];
    const data = Buffer.from(`${zxid}`);
    if (op === 'create') {
      tree.set(path, { ...EMPTY, data, ctime: zxid, mtime: zxid });
      tree.set(parentOf(path), { ...parent, pzxid: zxid });
    } else if (op === 'set' && znode !== undefined)
      tree.set(path, { ...znode, data, mtime: zxid, version: znode.version + 1 });
    else if (op === 'delete' && tree.delete(path))
      tree.set(parentOf(path), { ...parent, pzxid: zxid, deletes: parent.deletes + 1 });
  }
  return tree;
}

/** Serves a tree to the real comparison. */
export function readerOf(tree: ReadonlyMap<string, StoredZnode>): TreeReader {
  const read = (path: string) => {
    const znode = tree.get(path);
    if (znode === undefined) return null;
    const { data, ctime, mtime, version, deletes } = znode;
    const cversion = 2 * deletes;
    return {
      data,
      stat: {
        czxid: ctime,
        ctime,
        mtime,
        version,
        cversion,
        numChildren: 0,
        dataLength: 1,
        ephemeralOwner: 0n,
      },
    };
  };
  return {
    data: async (path: string) => read(path) ?? 'NONODE',
    stat: async (path: string) => read(path)?.stat ?? 'NONODE',
    acl: async (path: string) => (tree.has(path) ? { acl: OPEN_ACL, stat: read(path)?.stat } : 'NONODE'),
    names: async (path: string) => [...tree.keys()].filter((each) => each.startsWith(`${path}/`)).map(nameOf),
  } as unknown as TreeReader;
}
