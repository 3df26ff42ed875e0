import type { Stat } from '@vivarium/jute';
import type { RecordedTree } from '../../../../../packages/applications/test/recorded-tree.ts';
import type { TreeReader } from '../../../src/tree/tree-reader.ts';

/** Returns a recorded tree in the form in which the server reads an ensemble. */
export function readerOf(tree: RecordedTree): TreeReader {
  const data = async (path: string) => {
    const node = await tree.node(path);
    if (typeof node === 'string') return 'NONODE';
    const { createdMs: ctime, changedMs: mtime, version, childChanges: cversion } = node;
    const counts = { ctime, mtime, version, cversion, numChildren: node.childCount };
    const zxids = tree.zxidsOf(path);
    const stat = {
      ...counts,
      ...zxids,
      dataLength: node.data?.length ?? 0,
      ephemeralOwner: node.session ?? 0n,
    } as Stat;
    return node.data === null
      ? { data: null, isMasked: true as const, stat }
      : { data: Buffer.from(node.data), stat };
  };
  return {
    data,
    stat: (path) => data(path).then((read) => (typeof read === 'string' ? read : read.stat)),
    children: async (path) => {
      const read = await data(path);
      if (typeof read === 'string') return read;
      const names = await tree.names(path);
      return typeof names === 'string' ? 'NOAUTH' : { children: [...names], stat: read.stat };
    },
    acl: async () => 'NOAUTH',
  };
}
