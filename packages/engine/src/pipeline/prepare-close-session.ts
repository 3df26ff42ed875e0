import { OpCode, parentOf } from '@vivarium/jute';
import type { ServerState } from './server-state.ts';
import type { PreparedWrite, WriteContext } from './write-checks.ts';

/**
 * Closes a session and deletes its ephemerals in one transaction, including those whose creation is still
 * pending.
 */
export function prepareCloseSession(
  { pending, sessions }: ServerState,
  context: WriteContext,
): PreparedWrite {
  const { session } = context;
  if (session === null) throw new Error('closeSession without a session');
  const ephemerals = pending.ephemeralsOf(session.id);
  for (const ephemeral of ephemerals) {
    const parent = pending.find(parentOf(ephemeral.path));
    if (parent === undefined) throw new Error(`ephemeral ${ephemeral.path} is not in the tree`);
    pending.delete(ephemeral, parent, context.zxid);
  }
  sessions.startClosing(session);
  return { type: OpCode.closeSession, paths2Delete: ephemerals.map(({ path }) => path) };
}
