import { type Created, type CreateOptions, type ZooKeeper, ZooKeeperError } from '@vivarium/client';
import { type Acl, ErrorCode, type Stat } from '@vivarium/jute';
import type { CommandCall } from './command.ts';
import { countsPath, limitsPath, QUOTA_ROOT } from './quota.ts';
import { subtree, visit } from './visit.ts';

/** Maximum number of delete batches that `deleteall` has in flight, as in Apache's client. */
export const BATCHES_AT_ONCE = 10;

/** The version that a write expects. Without one, or with -1, any version matches. */
export interface Expecting {
  readonly version?: number;
}

/** Makes the changes of one command. Its ZooKeeperErrors are printed; other errors end the line unrecorded. */
export interface TreeWriter {
  create(path: string, data: Uint8Array | null, options: CreateOptions): Promise<Created>;
  setData(path: string, data: Uint8Array, expecting: Expecting): Promise<Stat>;
  delete(path: string, expecting: Expecting): Promise<void>;
  setAcl(path: string, acl: readonly Acl[], expecting: Expecting): Promise<Stat>;
  /** Deletes a subtree. Returns false if some of it is left. */
  deleteAll(root: string, batch: number): Promise<boolean>;
  /** Sets the ACL of a subtree, and returns on how many znodes. It continues after a znode that is refused. */
  setAclBelow(
    root: string,
    acl: readonly Acl[],
    expecting: Expecting,
    onRefused: (error: ZooKeeperError, path: string) => void,
  ): Promise<number>;
  /** Stores the content of a quota's limits znode; null removes the quota. */
  setQuota(path: string, limits: string | null): Promise<void>;
}

/** Returns the writer that sends the same requests as zkCli.sh. */
export function directWriter(call: CommandCall): TreeWriter {
  const { zk, request } = call;
  return {
    create: (path, data, options) => zk.create(path, data, { ...options, ...request }),
    setData: (path, data, expecting) => zk.setData(path, data, { ...expecting, ...request }),
    delete: (path, expecting) => zk.delete(path, { ...expecting, ...request }),
    setAcl: (path, acl, expecting) => zk.setACL(path, acl, { ...expecting, ...request }),
    async deleteAll(root, batch) {
      const paths = (await subtree(call, root)).reverse();
      return deleteInBatches(call, paths, batch > 0 ? batch : paths.length);
    },
    async setAclBelow(root, acl, expecting, onRefused) {
      let count = 0;
      for await (const path of visit(call, root, true)) {
        try {
          await zk.setACL(path, acl, { ...expecting, ...request });
          count += 1;
        } catch (error) {
          if (!(error instanceof ZooKeeperError)) throw error;
          onRefused(error, path);
        }
      }
      return count;
    },
    setQuota: (path, limits) => (limits === null ? removeQuota(zk, path) : putQuota(zk, path, limits)),
  };
}

/**
 * Deletes the paths in order, with several transactions in flight. Stops after the first failure and then returns
 * false.
 */
async function deleteInBatches(call: CommandCall, paths: string[], batch: number): Promise<boolean> {
  let failed = false;
  const inFlight = new Set<Promise<unknown>>();
  for (let at = 0; at < paths.length && !failed; at += batch) {
    const transaction = call.zk.multi();
    for (const path of paths.slice(at, at + batch)) transaction.delete(path);
    const one = transaction.commit(call.request).catch((error: unknown) => {
      if (!(error instanceof ZooKeeperError)) throw error;
      failed = true;
    });
    inFlight.add(one);
    void one.finally(() => inFlight.delete(one)).catch(() => undefined);
    if (inFlight.size >= BATCHES_AT_ONCE) await Promise.race(inFlight);
  }
  await Promise.all(inFlight);
  return !failed;
}

async function putQuota(zk: ZooKeeper, path: string, limits: string): Promise<void> {
  if ((await zk.exists(limitsPath(path))) !== null) {
    await zk.setData(limitsPath(path), limits);
    return;
  }
  let node = '';
  for (const name of `${QUOTA_ROOT}${path}`.split('/').slice(1)) {
    node += `/${name}`;
    await createUnlessThere(zk, node, null);
  }
  await createUnlessThere(zk, limitsPath(path), limits);
  await createUnlessThere(zk, countsPath(path), 'count=0,bytes=0');
}

/** Creates a znode unless it exists. Calls `exists` first, because even a failed create uses up a zxid. */
async function createUnlessThere(zk: ZooKeeper, path: string, data: string | null): Promise<void> {
  if ((await zk.exists(path)) !== null) return;
  try {
    await zk.createNode(path, data);
  } catch (error) {
    if (!(error instanceof ZooKeeperError) || error.code !== ErrorCode.nodeExists) throw error;
  }
}

/** Deletes the quota's nodes, then every ancestor that is empty as a result. */
async function removeQuota(zk: ZooKeeper, path: string): Promise<void> {
  let node = `${QUOTA_ROOT}${path}`;
  for (const name of (await zk.getChildren(node)).children) await zk.delete(`${node}/${name}`);
  while (node !== QUOTA_ROOT && (await zk.getChildren(node)).children.length === 0) {
    await zk.delete(node);
    node = node.slice(0, node.lastIndexOf('/'));
  }
}
