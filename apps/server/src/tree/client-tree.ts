import type { ZooKeeper } from '@vivarium/client';
import { orRefusal, type TreeReader } from './tree-reader.ts';

/** Reads from the ensemble, with one request for each read. `client` throws CONNECTIONLOSS while disconnected. */
export function clientTree(client: () => ZooKeeper): TreeReader {
  return {
    stat: async (path) => (await orRefusal(() => client().exists(path))) ?? 'NONODE',
    data: (path) => orRefusal(() => client().getData(path)),
    children: (path) => orRefusal(() => client().getChildren(path)),
    acl: (path) => orRefusal(() => client().getACL(path)),
  };
}
