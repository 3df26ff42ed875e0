import { ErrorCode, type Stat } from '@vivarium/jute';
import type { ZooKeeper } from '../zookeeper.ts';
import { hasCode, type Term } from './term.ts';

/** Returns true if the node is an ephemeral node of the client's session. */
export function isOwnedBy({ state }: ZooKeeper, stat: Stat): boolean {
  return 'sessionId' in state && stat.ephemeralOwner === BigInt(state.sessionId);
}

/**
 * Deletes a node if it exists and `isMeant` accepts its stat. After a connection loss, `isMeant` is checked again
 * before the retry. The first delete may have succeeded, and another client may have created a node at the same path.
 */
export async function deleteIf(term: Term, path: string, isMeant: (stat: Stat) => boolean): Promise<void> {
  const { client } = term;
  try {
    await term.repeat(async (call) => {
      // Sync first, because a write that was sent on an earlier connection may still be in progress.
      await client.sync(path, call);
      const stat = await client.exists(path, call);
      if (stat !== null && isMeant(stat)) await client.delete(path, call);
    });
  } catch (error) {
    if (!hasCode(error, ErrorCode.noNode)) throw error;
  }
}
