import { randomInt } from 'node:crypto';
import { DataTree, NO_NODE, type RecoveredState } from '@vivarium/engine';
import {
  type Acl,
  ByteWriter,
  type SessionId,
  type StatPersisted,
  statPersisted,
  type Zxid,
} from '@vivarium/jute';

/** Timeout for the owners of ephemerals, because a client cannot read the real one, ms. */
const SESSION_TIMEOUT_MS = 30_000;

/** Builds a tree from znodes that keep their Stat, as loading a snapshot does. */
export class TreeBuilder {
  /** The znodes as they were added; `finish` makes them fit for a server. */
  readonly tree: DataTree;
  private readonly stat = new ByteWriter();
  private lastAclId = 0;

  constructor(tree = new DataTree(randomInt(2 ** 31))) {
    this.tree = tree;
    this.tree.startLoad();
  }

  has(path: string): boolean {
    return this.tree.find(path) !== NO_NODE;
  }

  /** Adds a znode whose parent was added before. `stat.cversion` is its sequence counter. */
  add(path: string, data: Uint8Array | null, acl: readonly Acl[], stat: StatPersisted): void {
    const bytes = Buffer.from(path === '/' ? '' : path);
    const aclId = this.tree.loadAcl(this.lastAclId + 1, acl);
    this.lastAclId = Math.max(this.lastAclId, aclId);
    statPersisted.write(this.stat.reset(), stat);
    if (this.tree.loadNode(bytes, bytes.length, data, aclId, this.stat.bytes, 0) < 0)
      throw new Error(`${path} has no parent, or occurs twice`);
  }

  finish(lastZxid: Zxid): RecoveredState {
    const { tree } = this;
    tree.finishLoad();
    tree.ensureConfigNode();
    const sessions = new Map([...tree.owners()].map((owner) => [owner as SessionId, SESSION_TIMEOUT_MS]));
    return { tree, sessions, lastZxid };
  }
}
