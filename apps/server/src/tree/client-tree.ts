import type { ZooKeeper } from '@vivarium/client';
import { KEEPER_SYSTEM_PATH } from '@vivarium/contract';
import type { Stat } from '@vivarium/jute';
import { orRefusal, type TreeReader } from './tree-reader.ts';

/** Reads from the ensemble, with one request for each read. `client` throws CONNECTIONLOSS while disconnected. */
export function clientTree(client: () => ZooKeeper): TreeReader {
  const counted = async <Read extends { readonly stat: Stat }>(path: string, read: Read): Promise<Read> => {
    if (!isKeeperTop(path, read.stat)) return read;
    // ClickHouse Keeper leaves the children of its system tree out of `numChildren`.
    const { children } = await client().getChildren(path);
    return { ...read, stat: { ...read.stat, numChildren: children.length } };
  };
  return {
    async stat(path) {
      const stat = (await orRefusal(() => client().exists(path))) ?? 'NONODE';
      return typeof stat === 'string' ? stat : (await counted(path, { stat })).stat;
    },
    data: (path) => orRefusal(async () => counted(path, await client().getData(path))),
    children: (path) => orRefusal(async () => counted(path, await client().getChildren(path))),
    acl: (path) => orRefusal(() => client().getACL(path)),
  };
}

/** Whether a znode is the top of ClickHouse Keeper's system tree. A znode that a client created has a zxid. */
export function isKeeperTop(path: string, { czxid }: Stat): boolean {
  return path === KEEPER_SYSTEM_PATH && czxid === 0;
}
