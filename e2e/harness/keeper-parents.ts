import { ZooKeeper } from '@vivarium/client';
import { joinPath, OpCode, parentOf, type SessionId, type Stat, type Zxid } from '@vivarium/jute';

/** Keeper shows this `ephemeralOwner` for a container (`KeeperNodeStats::setResponseStat`); ZooKeeper shows 0. */
const CONTAINER_OWNER = -(2n ** 63n) as SessionId;

interface Parent {
  /** Keeper's `cversion` less the one that the ZooKeeper server shows. */
  ahead: number;
  /** Undefined until a child is created or the tree is converted. */
  pzxid?: Zxid;
  isContainer?: boolean;
}

/**
 * Keeps `cversion` and `pzxid` of parents by Keeper's rules (each `preprocess` in KeeperStorageImpl.cpp):
 *
 * | Child    | `seq_num` | `cversion` | `pzxid`   |
 * |----------|-----------|------------|-----------|
 * | create   | + 1       | + 1        | its zxid  |
 * | delete   |           | + 1        |           |
 * | setData  |           | + 1        |           |
 *
 * The counter of the ZooKeeper server follows the first column, so it serves as `seq_num`. No reply reveals it.
 * The backing server also removes containers, by the same rule as Keeper: once they have had a child and have none left.
 */
export class KeeperParents {
  readonly #parents = new Map<string, Parent>();

  /** Notes a write that has succeeded. */
  wrote(op: number, path: string, zxid: Zxid): void {
    if (op === OpCode.check || op === OpCode.setACL || path === '/') return;
    const parent = this.#parents.get(parentOf(path)) ?? { ahead: 0 };
    this.#parents.set(parentOf(path), parent);
    if (op === OpCode.setData) {
      parent.ahead += 1;
      return;
    }
    this.#parents.delete(path);
    if (op === OpCode.createContainer) this.#parents.set(path, { ahead: 0, isContainer: true });
    if (op !== OpCode.delete) parent.pzxid = zxid;
  }

  /** Returns Keeper's stat for the ZooKeeper server's. */
  statOf(path: string, stat: Stat): Stat {
    const { ahead = 0, pzxid = stat.pzxid, isContainer } = this.#parents.get(path) ?? {};
    const ephemeralOwner = isContainer ? CONTAINER_OWNER : stat.ephemeralOwner;
    return { ...stat, cversion: (stat.cversion + ahead) | 0, pzxid, ephemeralOwner };
  }

  /**
   * Takes over the tree of a ZooKeeper server as `clickhouse-keeper-converter` does: ZooKeeper's stored counter becomes
   * both `seq_num` and `cversion` (`deserializeStorageData` in ZooKeeperDataReader.cpp).
   */
  async convert(port: number, top: string): Promise<void> {
    const client = new ZooKeeper(`127.0.0.1:${port}`);
    try {
      const paths = [top];
      for (const path of paths) {
        const { children, stat } = await client.getChildren(path);
        const counter = (stat.cversion + stat.numChildren) >>> 1;
        this.#parents.set(path, { ahead: counter - stat.cversion, pzxid: stat.pzxid });
        for (const name of children) paths.push(joinPath(path, name));
      }
    } finally {
      await client.close();
    }
  }
}
