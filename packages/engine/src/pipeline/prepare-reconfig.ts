import { ErrorCode, OpCode, Perms } from '@vivarium/jute';
import { membershipText } from '../quorum/membership.ts';
import type { ReconfigRequest } from '../quorum/plan-reconfiguration.ts';
import type { Ensemble } from './ensemble.ts';
import type { ServerState } from './server-state.ts';
import { mayChange, type PreparedWrite, type WriteContext } from './write-checks.ts';

const CONFIG_PATH = '/zookeeper/config';
/** Stat version of `/zookeeper/config`. It stays -1 even when the data changes. */
const NO_VERSION = -1;

/**
 * A reconfig request whose `newMembers` matches this pattern asks for a leader hand-over. An Apache leader rejects such
 * a request and changes nothing.
 */
const NEXT_LEADER = /^nextLeader=(\d{1,15}|any)$/i;

/** Returns the server id in a `nextLeader=` request; null for `nextLeader=any`, undefined for an ordinary reconfig. */
function successorIn({ newMembers }: ReconfigRequest): number | null | undefined {
  const named = NEXT_LEADER.exec(newMembers ?? '')?.[1]?.toLowerCase();
  return named === undefined ? undefined : named === 'any' ? null : Number(named);
}

/**
 * Prepares a leader hand-over. The request needs the same permission as a reconfig. It does not need `reconfigEnabled`,
 * because the membership stays the same.
 *
 * The result is a setData that rewrites the unchanged configuration. This no-op is needed because an Apache follower
 * can answer its client only when it receives a transaction.
 */
function prepareHandOver(
  state: ServerState,
  context: WriteContext,
  successor: number | null,
  ensemble: Ensemble | null,
): PreparedWrite {
  if (ensemble === null) return ErrorCode.unimplemented;
  const found = state.pending.find(CONFIG_PATH);
  if (found === undefined) return ErrorCode.noNode;
  if (!mayChange(state, found, Perms.write, context)) return ErrorCode.noAuth;
  const refusal = ensemble.handOver(successor);
  if (refusal !== ErrorCode.ok) return refusal;
  const data = new TextEncoder().encode(ensemble.configuration);
  return rewritten(state, context, data, OpCode.setData);
}

/** Prepares a membership change. `ensemble` is null for a standalone server. */
export function prepareReconfig(
  state: ServerState,
  context: WriteContext,
  request: ReconfigRequest,
  ensemble: Ensemble | null,
): PreparedWrite {
  const successor = successorIn(request);
  if (successor !== undefined) return prepareHandOver(state, context, successor, ensemble);
  if (!state.config.reconfigEnabled) return ErrorCode.reconfigDisabled;
  if (ensemble === null) return ErrorCode.unimplemented;
  const next = ensemble.planReconfiguration(request, context.zxid);
  if (typeof next === 'number') return next;
  const found = state.pending.find(CONFIG_PATH);
  if (found === undefined) return ErrorCode.noNode;
  if (!mayChange(state, found, Perms.write, context)) return ErrorCode.noAuth;
  // Store the configuration first, so that a crash cannot leave the transaction on disk without its configuration.
  ensemble.proposeConfiguration(next);
  return rewritten(state, context, new TextEncoder().encode(membershipText(next)), OpCode.reconfig);
}

function rewritten(
  state: ServerState,
  context: WriteContext,
  data: Uint8Array,
  type: typeof OpCode.setData | typeof OpCode.reconfig,
): PreparedWrite {
  const target = state.pending.get(CONFIG_PATH);
  state.pending.edit(target, context.zxid);
  target.version = NO_VERSION;
  target.dataLength = data.length;
  return { type, path: CONFIG_PATH, data, version: NO_VERSION, node: target.node };
}
