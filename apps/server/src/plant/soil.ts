import { type ZooKeeper, ZooKeeperError } from '@vivarium/client';
import type { KindSource } from '../znodes/node-kind.ts';
import type { PlantSoil } from './known-nodes.ts';

/** Creates the znode reader for the Overview's tree drawing. `client` throws CONNECTIONLOSS while disconnected. */
export function soilOf(client: () => ZooKeeper, kindOf: KindSource): PlantSoil {
  return {
    kindOf,
    stat: (path) => attempt(() => client().exists(path), 'closed' as const),
    childNames: (path) => attempt(async () => (await client().getChildren(path)).children, null),
  };
}

/** Returns `closed` for unreadable nodes and null for missing ones; throws other errors. */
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
