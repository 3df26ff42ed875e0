import { BulkReader, type ZooKeeper } from '@vivarium/client';
import { KEEPER_SYSTEM_PATH } from '@vivarium/contract';
import type { Stat } from '@vivarium/jute';
import { orNull, orRefusal, type Refusal, type TreeReader } from './tree-reader.ts';

/** Reads from the ensemble, with one request for each read. `client` throws CONNECTIONLOSS while disconnected. */
export function clientTree(client: () => ZooKeeper): TreeReader {
  return {
    ...withKeeperCount({
      stat: async (path) => (await orRefusal(() => client().exists(path))) ?? 'NONODE',
      data: (path) => orRefusal(() => client().getData(path)),
      children: (path) => orRefusal(() => client().getChildren(path)),
      acl: (path) => orRefusal(() => client().getACL(path)),
    }),
    bulk(options) {
      const reader = new BulkReader(client, options);
      return { ...withKeeperCount(reader), names: (path) => reader.names(path) };
    },
  };
}

/** Corrects a count: ClickHouse Keeper leaves the children of its system tree out of `numChildren`. */
function withKeeperCount(tree: TreeReader): TreeReader {
  const recount = async <Read extends { readonly stat: Stat }>(read: Read | Refusal) => {
    if (typeof read === 'string' || !isKeeperTop(KEEPER_SYSTEM_PATH, read.stat)) return read;
    const numChildren = orNull(await tree.children(KEEPER_SYSTEM_PATH))?.children.length ?? 0;
    return { ...read, stat: { ...read.stat, numChildren } };
  };
  const recountStat = async (stat: Stat | Refusal) => {
    const read = await recount(typeof stat === 'string' ? stat : { stat });
    return typeof read === 'string' ? read : read.stat;
  };
  const isTop = (path: string): boolean => path === KEEPER_SYSTEM_PATH;
  return {
    stat: (path) => (isTop(path) ? tree.stat(path).then(recountStat) : tree.stat(path)),
    data: (path) => (isTop(path) ? tree.data(path).then(recount) : tree.data(path)),
    children: (path) => (isTop(path) ? tree.children(path).then(recount) : tree.children(path)),
    acl: (path) => (isTop(path) ? tree.acl(path).then(recount) : tree.acl(path)),
  };
}

/** Whether a znode is the top of ClickHouse Keeper's system tree. A znode that a client created has a zxid. */
export function isKeeperTop(path: string, { czxid }: Stat): boolean {
  return path === KEEPER_SYSTEM_PATH && czxid === 0;
}
