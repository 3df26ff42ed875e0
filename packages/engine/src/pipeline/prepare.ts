import { ErrorCode, OpCode, Perms, type Zxid } from '@vivarium/jute';
import type { Session } from '../session/session.ts';
import { type AuthId, allows, fixAcl } from '../tree/acl.ts';
import { ownerKind } from '../tree/owner-index.ts';
import { checkPath, hasParentAndNoNul } from '../tree/path.ts';
import { effectiveLimits, quotaViolation } from '../tree/quota.ts';
import type { TxnBody } from '../tree/txn.ts';
import type { Ensemble } from './ensemble.ts';
import { DATA_AS_IN_TREE, type PathState } from './path-state.ts';
import { prepareCloseSession } from './prepare-close-session.ts';
import { prepareCreate } from './prepare-create.ts';
import { prepareMulti } from './prepare-multi.ts';
import { prepareReconfig } from './prepare-reconfig.ts';
import type { ServerState } from './server-state.ts';
import type { OneWrite, WriteRequest } from './write-request.ts';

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
export type Prepared = TxnBody | ErrorCode;

/** Paths that cannot be deleted. Source: Apache's DataTree.isSpecialPath. */
const SPECIAL_PATHS: readonly string[] = ['/', '/zookeeper', '/zookeeper/quota', '/zookeeper/config'];

/**
 * Validates a write against the tree, including all pending changes, and adds its own changes to the pending ones.
 * `ensemble` is null for a standalone member. Source: Apache's PrepRequestProcessor.
 */
export function prepareWrite(
  state: ServerState,
  context: WriteContext,
  request: WriteRequest,
  ensemble: Ensemble | null = null,
): Prepared {
  switch (request.type) {
    case OpCode.setACL:
      return prepareSetAcl(state, context, request);
    case OpCode.multi:
      return prepareMulti(state, context, request.ops);
    case OpCode.closeSession:
      return prepareCloseSession(state, context);
    case OpCode.reconfig:
      return prepareReconfig(state, context, request, ensemble);
    case OpCode.deleteContainer:
      return prepareDeleteContainer(state, context, request.path);
  }
  return prepareOne(state, context, request);
}

/** Prepares a write that may also be part of a multi. */
export function prepareOne(state: ServerState, context: WriteContext, request: OneWrite): Prepared {
  switch (request.type) {
    case OpCode.setData:
      return prepareSetData(state, context, request.target, request.data, request.version);
    case OpCode.delete:
      return prepareDelete(state, context, request.target, request.version);
    case OpCode.check:
      return prepareCheck(state, context, request.target, request.version);
  }
  return prepareCreate(state, context, request);
}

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

/**
 * Returns NoNode for a missing znode, or BadArguments if its path is invalid. Paths of existing znodes were already
 * validated when they were created.
 */
function missing(path: string): ErrorCode {
  return checkPath(path) === null ? ErrorCode.noNode : ErrorCode.badArguments;
}

/** Returns the version after a write that expects `expected` (-1 = any), or null if the versions differ. */
function nextVersion(current: number, expected: number): number | null {
  return expected !== -1 && expected !== current ? null : (current + 1) | 0;
}

function prepareSetData(
  state: ServerState,
  context: WriteContext,
  target: PathState,
  data: Uint8Array | null,
  expected: number,
): Prepared {
  const { path, node } = target;
  if (!target.exists) return missing(path);
  if (!mayChange(state, target, Perms.write, context)) return ErrorCode.noAuth;
  const bytes = data === null ? 0 : data.length;
  if (state.tree.deepestQuota(path) !== null) {
    const before = target.dataLength === DATA_AS_IN_TREE ? state.tree.dataLength(node) : target.dataLength;
    if (refusedByQuota(state, path, bytes - before, 0)) return ErrorCode.quotaExceeded;
  }
  const version = nextVersion(target.version, expected);
  if (version === null) return ErrorCode.badVersion;
  state.pending.edit(target, context.zxid);
  target.version = version;
  target.dataLength = bytes;
  return { type: OpCode.setData, path, data, version, node };
}

function prepareSetAcl(
  state: ServerState,
  context: WriteContext,
  request: Extract<WriteRequest, { type: typeof OpCode.setACL }>,
): Prepared {
  const { path } = request;
  if (checkPath(path) !== null) return ErrorCode.badArguments;
  const acl = fixAcl(request.acl, context.ids, context.schemes);
  if (acl === null) return ErrorCode.invalidACL;
  const target = state.pending.find(path);
  if (target === undefined) return ErrorCode.noNode;
  if (!mayChange(state, target, Perms.admin, context)) return ErrorCode.noAuth;
  const version = nextVersion(target.aversion, request.version);
  if (version === null) return ErrorCode.badVersion;
  state.pending.edit(target, context.zxid);
  target.aversion = version;
  target.acl = acl;
  return { type: OpCode.setACL, path, acl, version };
}

function prepareCheck(
  state: ServerState,
  context: WriteContext,
  target: PathState,
  expected: number,
): Prepared {
  const { path } = target;
  if (!target.exists) return missing(path);
  if (!mayChange(state, target, Perms.read, context)) return ErrorCode.noAuth;
  const version = nextVersion(target.version, expected);
  if (version === null) return ErrorCode.badVersion;
  return { type: OpCode.check, path, version };
}

function prepareDelete(
  state: ServerState,
  context: WriteContext,
  target: PathState,
  expected: number,
): Prepared {
  const { path } = target;
  if (!hasParentAndNoNul(path) || SPECIAL_PATHS.includes(path)) return ErrorCode.badArguments;
  const parent = state.pending.findParent(path);
  if (parent === undefined) return ErrorCode.noNode;
  if (!mayChange(state, parent, Perms.delete, context)) return ErrorCode.noAuth;
  if (!target.exists) return ErrorCode.noNode;
  if (nextVersion(target.version, expected) === null) return ErrorCode.badVersion;
  if (target.childCount > 0) return ErrorCode.notEmpty;
  state.pending.delete(target, parent, context.zxid);
  return { type: OpCode.delete, path };
}

/**
 * Prepares the deletion of a container or TTL node. Checks the node again, because it may have got a child, been
 * written or been recreated since `ContainerSweep` selected it.
 */
function prepareDeleteContainer(state: ServerState, context: WriteContext, path: string): Prepared {
  const parent = state.pending.findParent(path);
  const target = state.pending.find(path);
  if (parent === undefined || target === undefined) return ErrorCode.noNode;
  if (target.childCount > 0) return ErrorCode.notEmpty;
  const kind = ownerKind(target.owner);
  if ((kind !== 'container' && kind !== 'ttl') || target.isPending) return ErrorCode.badVersion;
  state.pending.delete(target, parent, context.zxid);
  return { type: OpCode.deleteContainer, path };
}
