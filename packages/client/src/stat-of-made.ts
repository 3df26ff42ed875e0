import { ErrorCode, type Stat, type Zxid } from '@vivarium/jute';
import { NO_STAT } from './operations.ts';
import { ZooKeeperError } from './zookeeper-error.ts';

/**
 * Reads the stat of a newly created node, for create replies that contain no stat. Retries `read` after a lost
 * connection, until `read` rejects at its deadline.
 */
export async function statOfMade(
  path: string,
  session: { readonly lastZxidSeen: Zxid },
  read: () => Promise<Stat | null>,
): Promise<Stat> {
  for (;;) {
    try {
      // If another client has already deleted the node, return a placeholder with an upper bound of its czxid.
      return (await read()) ?? { ...NO_STAT, czxid: session.lastZxidSeen };
    } catch (error) {
      if (!(error instanceof ZooKeeperError)) throw error;
      // The node was created. Set `outcomeUnknown`, so that the caller does not conclude that the create failed.
      if (error.code !== ErrorCode.connectionLoss) throw new ZooKeeperError(error.code, path, true);
    }
  }
}
