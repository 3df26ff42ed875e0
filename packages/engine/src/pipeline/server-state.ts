import type { MemberConfig } from '../ports/config.ts';
import type { Notice } from '../ports/notice.ts';
import type { Statistics } from '../ports/statistics.ts';
import type { Connection } from '../session/connection.ts';
import type { SessionTable } from '../session/session-table.ts';
import { type AuthId, allows } from '../tree/acl.ts';
import type { DataTree, NodeId } from '../tree/data-tree.ts';
import type { WatchTable } from '../watch/watch-table.ts';
import type { PendingChanges } from './pending-changes.ts';

/** The member's state that is read and changed during request processing. */
export interface ServerState {
  readonly config: MemberConfig;
  readonly tree: DataTree;
  readonly sessions: SessionTable;
  readonly pending: PendingChanges;
  readonly watches: WatchTable<Connection>;
  readonly statistics: Statistics;
  readonly notify: (notice: Notice) => void;
}

/** True if a client with these ids has the permission `perm` on a node of the tree. */
export function mayOn(state: ServerState, node: NodeId, perm: number, ids: readonly AuthId[]): boolean {
  if (state.tree.aclIsOpen(node) || state.config.skipAcl) return true;
  return allows(state.tree.acl(node), perm, ids, state.config.anySaslUser);
}
