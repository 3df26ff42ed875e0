import type { ZooKeeper } from '@vivarium/client';
import { movedPath } from '@vivarium/jute';
import { isTransient } from '../../base/faults.ts';
import type { EnsembleClients } from '../../source/connection/ensemble-clients.ts';
import { clientTree } from '../../tree/client-tree.ts';
import { bulkReader } from '../../tree/tree-reader.ts';
import { quotasBelow } from './quotas.ts';

/**
 * Returns the paths in a subtree that have a quota; none if the quotas cannot be read. They are stored outside any
 * chroot, so a connection that has one reads them on a second session.
 */
export async function quotaPathsIn(
  clients: EnsembleClients,
  own: ZooKeeper,
  path: string,
): Promise<string[]> {
  const root = clients.chroot || '/';
  const client = root === '/' ? own : clients.below('').open();
  try {
    const whole = await quotasBelow(bulkReader(clientTree(() => client)), movedPath(path, '/', root));
    return whole.map((each) => movedPath(each, root, '/'));
  } catch (error) {
    if (isTransient(error)) throw error;
    return [];
  } finally {
    if (client !== own) await client.close();
  }
}
