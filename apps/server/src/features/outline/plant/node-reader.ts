import { type ZooKeeper, ZooKeeperError } from '@vivarium/client';
import type { KindSource } from '../../../tree/node-kind.ts';
import type { NodeReader } from './known-nodes.ts';

/**
 * Creates the object that reads znodes for the tree drawing on the Overview page. While there is no connection, calling
 * `client` throws CONNECTIONLOSS.
 */
export function nodeReaderOf(client: () => ZooKeeper, kindOf: KindSource): NodeReader {
  return {
    kindOf,
    stat: (path) => attempt(() => client().exists(path), 'closed' as const),
    childNames: (path) => attempt(async () => (await client().getChildren(path)).children, null),
  };
}

/** Runs `read`. If it fails with NOAUTH, returns `closed`. If it fails with NONODE, returns null. */
async function attempt<T, U>(read: () => Promise<T>, closed: U): Promise<T | U | null> {
  try {
    return await read();
  } catch (error) {
    if (!(error instanceof ZooKeeperError)) throw error;
    if (error.codeName === 'NOAUTH') return closed;
    if (error.codeName === 'NONODE') return null;
    throw error;
  }
}
