import type { ErrorCode, Zxid } from '@vivarium/jute';
import type { Session } from '../session/session.ts';
import { type AuthId, allows } from '../tree/acl.ts';
import { effectiveLimits, quotaViolation } from '../tree/quota.ts';
import type { TxnBody } from '../tree/txn.ts';
import type { PathState } from './path-state.ts';
import type { ServerState } from './server-state.ts';

/** Zxid, time and client of the write that is being prepared. */
export interface WriteContext {
  zxid: Zxid;
  /** Timestamp of the transaction: wall clock, ms. */
  timeMs: number;
  /** Session that the write belongs to; null if the server itself deletes a container or TTL node. */
  session: Session | null;
  ids: readonly AuthId[];
  /** Authentication schemes that are allowed in new ACLs. */
  schemes: ReadonlySet<string>;
}

/** Result of validating a write: the transaction to log, or an error code. */
export type PreparedWrite = TxnBody | ErrorCode;

export function mayChange(
  state: ServerState,
  target: PathState,
  perm: number,
  context: WriteContext,
): boolean {
  return state.config.skipAcl || allows(target.acl, perm, context.ids, state.config.anySaslUser);
}

/** Reports a write that exceeds a quota. Returns true if an enforced hard limit refuses it. */
export function refusedByQuota(
  state: ServerState,
  path: string,
  bytesDiff: number,
  countDiff: number,
): boolean {
  const { tree, config } = state;
  const exceeded = quotaViolation(tree, path, bytesDiff, countDiff, effectiveLimits);
  if (exceeded === null) return false;
  const enforced = config.enforceQuota ? quotaViolation(tree, path, bytesDiff, countDiff) : null;
  state.notify({ type: 'quotaExceeded', ...(enforced ?? exceeded) });
  if (enforced !== null) state.statistics.namespaces.overQuota(path);
  return enforced !== null;
}
