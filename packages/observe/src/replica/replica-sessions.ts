import { type AuthId, NO_NODE } from '@vivarium/engine';
import type { SessionId } from '@vivarium/jute';
import { isOnOpenWay } from './acl-visibility.ts';
import type { TreeReplica } from './tree-replica.ts';

/** A session, as known from transactions. */
export interface ReplicaSession {
  readonly timeoutMs: number;
  /** Paths of the session's ephemerals, except those below a node whose ACL denies reading. */
  readonly ephemerals: readonly string[];
  /** Number of the session's ephemerals that are left out of `ephemerals`, because an ancestor's ACL denies reading. */
  readonly hidden: number;
}

/** Returns all global (not member-local) sessions, each with the ephemerals that the given auth ids may see. */
export function sessionsOf(
  { sessions, tree }: TreeReplica,
  ids: readonly AuthId[],
): Map<SessionId, ReplicaSession> {
  const found = new Map<SessionId, ReplicaSession>();
  for (const [id, timeoutMs] of sessions) {
    const all = tree.ephemeralsOf(id);
    const ephemerals = all.filter((path) => {
      const node = tree.find(path);
      return node !== NO_NODE && isOnOpenWay(tree, node, ids);
    });
    found.set(id, { timeoutMs, ephemerals, hidden: all.length - ephemerals.length });
  }
  return found;
}
