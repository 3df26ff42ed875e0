import { type Acl, CreateMode, ErrorCode, OpCode, Perms } from '@vivarium/jute';
import { fixAcl, OPEN_ACL } from '../tree/acl.ts';
import { CONTAINER_OWNER, NO_OWNER, ownerKind, TTL_MS_MAX, ttlOwner } from '../tree/owner-index.ts';
import { checkPath, hasParentAndNoNul, sequentialSuffix } from '../tree/path.ts';
import type { TxnBody } from '../tree/txn.ts';
import type { PathState } from './path-state.ts';
import type { ServerState } from './server-state.ts';
import { mayChange, type PreparedWrite, refusedByQuota, type WriteContext } from './write-checks.ts';
import type { CreateWrite } from './write-request.ts';

/**
 * Prepares the create operations. The order of the checks determines which error a client gets
 * (SPEC.md, PI3).
 */
export function prepareCreate(
  state: ServerState,
  context: WriteContext,
  request: CreateWrite,
): PreparedWrite {
  const refused = checkMode(state, request);
  if (refused !== null) return refused;
  const { pending } = state;
  let { target } = request;
  if (!hasParentAndNoNul(target.path)) return ErrorCode.badArguments;
  const acl = request.acl === OPEN_ACL ? OPEN_ACL : fixAcl(request.acl, context.ids, context.schemes);
  if (acl === null) return ErrorCode.invalidACL;
  const parent = pending.findParent(target.path);
  if (parent === undefined) return ErrorCode.noNode;
  if (!mayChange(state, parent, Perms.create, context)) return ErrorCode.noAuth;
  if (isSequential(request.flags)) target = pending.get(target.path + sequentialSuffix(parent.cversion));
  const { path } = target;
  if (checkPath(path) !== null) return ErrorCode.badArguments;
  if (target.exists) return ErrorCode.nodeExists;
  if (isEphemeralOwner(state, parent.owner)) return ErrorCode.noChildrenForEphemerals;
  const { data } = request;
  const bytes = data === null ? 0 : data.length;
  if (refusedByQuota(state, path, bytes, 1)) return ErrorCode.quotaExceeded;
  pending.create(target, parent, ownerOf(context, request), acl, context.zxid);
  target.dataLength = bytes;
  return bodyOf(request, path, acl, parent);
}

function isSequential(flags: number): boolean {
  return (
    flags === CreateMode.persistentSequential ||
    flags === CreateMode.ephemeralSequential ||
    flags === CreateMode.persistentSequentialWithTTL
  );
}

function isEphemeral(flags: number): boolean {
  return flags === CreateMode.ephemeral || flags === CreateMode.ephemeralSequential;
}

/** Checks the flags and the TTL. */
function checkMode(state: ServerState, { type, flags, ttlMs }: CreateWrite): ErrorCode | null {
  if (flags < CreateMode.persistent || flags > CreateMode.persistentSequentialWithTTL) {
    return ErrorCode.badArguments;
  }
  if (flags < CreateMode.persistentWithTTL) {
    return type === OpCode.createTTL ? ErrorCode.badArguments : null;
  }
  if (!state.config.extendedTypesEnabled) return ErrorCode.unimplemented;
  return ttlMs > 0 && ttlMs <= TTL_MS_MAX ? null : ErrorCode.badArguments;
}

/**
 * Whether a node with this ephemeralOwner is ephemeral. Without `extendedTypesEnabled`, Apache treats the special owner
 * value of a TTL node as a session id.
 */
function isEphemeralOwner(state: ServerState, owner: bigint): boolean {
  const kind = ownerKind(owner);
  return kind === 'session' || (kind === 'ttl' && !state.config.extendedTypesEnabled);
}

/**
 * Returns the ephemeralOwner to store for a new node. The opcode selects container and TTL nodes; the create flags
 * select ephemeral ones.
 */
function ownerOf(context: WriteContext, { type, flags, ttlMs }: CreateWrite): bigint {
  if (type === OpCode.createContainer) return CONTAINER_OWNER;
  if (type === OpCode.createTTL) return ttlOwner(ttlMs);
  return isEphemeral(flags) && context.session !== null ? context.session.id : NO_OWNER;
}

function bodyOf(
  { type, data, flags, ttlMs }: CreateWrite,
  path: string,
  sharedAcl: readonly Acl[],
  { cversion: parentCVersion, node: parent }: PathState,
): TxnBody {
  // Casting away `readonly` is safe: ACL arrays are never modified after they are created.
  const acl = sharedAcl as Acl[];
  if (type === OpCode.createContainer) return { type, path, data, acl, parentCVersion, parent };
  if (type === OpCode.createTTL) return { type, path, data, acl, parentCVersion, ttlMs, parent };
  return { type, path, data, acl, ephemeral: isEphemeral(flags), parentCVersion, parent };
}
