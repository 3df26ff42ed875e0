import { type DataTree, readEntry, type TxnBody } from '@vivarium/engine';
import { type Acl, ByteReader, OpCode, parentOf } from '@vivarium/jute';
import { chainsOf } from './chain.ts';
import { treeOf } from './chain-tree.ts';
import { readRun } from './scan-log.ts';
import type { FolderScan, ScanOptions } from './scan-types.ts';

/** The last state of a znode that some files hold. */
export interface StoredZnode {
  readonly data: Uint8Array | null;
  readonly version: number;
  readonly ctime: number;
  readonly mtime: number;
  readonly isEphemeral: boolean;
  /** Number of its children that were ever deleted. */
  readonly deletes: number;
  /** The zxid up to which its children are known. */
  readonly pzxid: number;
  /** Absent if it is in no readable file. */
  readonly acl?: readonly Acl[];
  /** The version of `acl`. */
  readonly aversion?: number;
  /** The number that its next sequential child gets. Absent if it is in no readable file. */
  readonly counter?: number;
}

/** Stands in for a znode whose creation is in no readable file. */
const UNKNOWN = { ctime: 0, isEphemeral: false, deletes: 0, pzxid: 0 };

/** Returns the znodes of a tree by their paths. */
export function znodesOf(tree: DataTree): Map<string, StoredZnode> {
  const znodes = new Map<string, StoredZnode>();
  for (const node of tree.subtree(tree.find('/'))) {
    const { version, aversion, ctime, mtime, ephemeralOwner, cversion, numChildren, pzxid } = tree.stat(node);
    const deletes = (cversion - numChildren) / 2;
    znodes.set(tree.path(node), {
      data: tree.dataView(node),
      version,
      ctime,
      mtime,
      isEphemeral: ephemeralOwner !== 0n,
      deletes,
      pzxid,
      acl: tree.acl(node),
      aversion,
      counter: (cversion + numChildren) >>> 1,
    });
  }
  return znodes;
}

/** Returns the znodes in a member's files, with the writes that are still readable behind damage or a gap. */
export async function storedZnodes(
  scan: FolderScan,
  options: ScanOptions,
): Promise<Map<string, StoredZnode>> {
  const [chain] = chainsOf(scan);
  const built = chain === undefined ? null : await treeOf(chain, options);
  const znodes = built === null ? new Map<string, StoredZnode>() : znodesOf(built.tree);
  let last = built?.lastZxid ?? 0;
  for (const { path, parts } of scan.logs)
    for (const run of parts) {
      if (run.kind !== 'run' || run.last.zxid <= last) continue;
      await readRun(path, run, options.onRead, (entry) => {
        // The znodes keep views of these bytes, and the reader uses its buffer again.
        const { header, body } = readEntry(new ByteReader(Uint8Array.from(entry)));
        if (header.zxid > last) apply(znodes, body, header.timeMs, header.zxid);
      });
      last = run.last.zxid;
    }
  return znodes;
}

/** Applies a write whether or not the earlier ones are known. */
function apply(znodes: Map<string, StoredZnode>, body: TxnBody, mtime: number, zxid: number): void {
  switch (body.type) {
    case OpCode.multi:
      for (const each of body.ops) apply(znodes, each, mtime, zxid);
      return;
    case OpCode.create:
    case OpCode.create2:
    case OpCode.createContainer:
    case OpCode.createTTL: {
      znodes.set(body.path, {
        data: body.data,
        version: 0,
        ctime: mtime,
        mtime,
        isEphemeral: 'ephemeral' in body && body.ephemeral,
        deletes: 0,
        pzxid: zxid,
        acl: body.acl,
        aversion: 0,
        counter: 0,
      });
      const parent = znodes.get(parentOf(body.path));
      if (parent !== undefined && body.parentCVersion > (parent.counter ?? 0))
        znodes.set(parentOf(body.path), { ...parent, counter: body.parentCVersion });
      return;
    }
    case OpCode.setACL: {
      const znode = znodes.get(body.path);
      if (znode !== undefined) znodes.set(body.path, { ...znode, acl: body.acl, aversion: body.version });
      return;
    }
    case OpCode.setData:
      znodes.set(body.path, {
        ...(znodes.get(body.path) ?? UNKNOWN),
        data: body.data,
        version: body.version,
        mtime,
      });
      return;
    case OpCode.delete:
    case OpCode.deleteContainer: {
      znodes.delete(body.path);
      const parent = znodes.get(parentOf(body.path));
      if (parent !== undefined)
        znodes.set(parentOf(body.path), { ...parent, deletes: parent.deletes + 1, pzxid: zxid });
    }
  }
}
