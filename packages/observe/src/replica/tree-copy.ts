import { DataTree, NO_NODE } from '@vivarium/engine';
import { type Acl, ByteWriter, type Stat, statPersisted } from '@vivarium/jute';
import { inSlices } from './slices.ts';

/** Id of the open ACL in a snapshot. */
const OPEN = -1;

/** Builds a tree from znodes that keep their stats. Add the root first, and parents before their children. */
export class TreeCopy {
  readonly tree: DataTree;
  readonly #stat = new ByteWriter(64);

  constructor(hashSeed: number) {
    this.tree = new DataTree(hashSeed);
    this.tree.startLoad();
  }

  /** `stat` is as clients see it, but may have the raw `ephemeralOwner` of a container or TTL node. */
  add(path: string, data: Uint8Array | null, acl: readonly Acl[], stat: Stat): void {
    const bytes = Buffer.from(path === '/' ? '' : path);
    // A server stores the number of children ever created, and shows twice that, less the existing ones.
    statPersisted.write(this.#stat.reset(), { ...stat, cversion: (stat.cversion + stat.numChildren) >>> 1 });
    if (this.tree.loadNode(bytes, bytes.length, data, OPEN, this.#stat.bytes, 0) >= 0)
      this.tree.setAcl(path, acl, stat.aversion);
  }
}

/** Returns a tree as a client with the chroot `root` sees it; null if `root` does not exist. */
export async function treeBelow(whole: DataTree, root: string, hashSeed: number): Promise<DataTree | null> {
  const top = whole.find(root);
  if (top === NO_NODE) return null;
  const copy = new TreeCopy(hashSeed);
  let node = top;
  const step = (): boolean => {
    const stat = { ...whole.stat(node), ephemeralOwner: whole.ephemeralOwner(node) } as Stat;
    copy.add(whole.path(node).slice(root.length) || '/', whole.dataView(node), whole.acl(node), stat);
    node = whole.nextBelow(node, top);
    return node !== NO_NODE;
  };
  await inSlices(() => whole.slotLimit, step, undefined);
  return copy.tree;
}
