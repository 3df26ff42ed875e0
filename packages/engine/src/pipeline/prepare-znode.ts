import { ErrorCode, OpCode, Perms } from '@vivarium/jute';
import { fixAcl } from '../tree/acl.ts';
import { ownerKind } from '../tree/owner-index.ts';
import { checkPath, hasParentAndNoNul } from '../tree/path.ts';
import { DATA_AS_IN_TREE, type PathState } from './path-state.ts';
import { prepareCreate } from './prepare-create.ts';
import type { ServerState } from './server-state.ts';
import { mayChange, type PreparedWrite, refusedByQuota, type WriteContext } from './write-checks.ts';
import type { OneWrite, WriteRequest } from './write-request.ts';

/** Paths that cannot be deleted. Source: Apache's DataTree.isSpecialPath. */
const SPECIAL_PATHS: readonly string[] = ['/', '/zookeeper', '/zookeeper/quota', '/zookeeper/config'];

/** Prepares a write that may also be part of a multi. */
export function prepareOne(state: ServerState, context: WriteContext, request: OneWrite): PreparedWrite {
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
): PreparedWrite {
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

export function prepareSetAcl(
  state: ServerState,
  context: WriteContext,
  request: Extract<WriteRequest, { type: typeof OpCode.setACL }>,
): PreparedWrite {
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
): PreparedWrite {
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
): PreparedWrite {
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
export function prepareDeleteContainer(
  state: ServerState,
  context: WriteContext,
  path: string,
): PreparedWrite {
  const parent = state.pending.findParent(path);
  const target = state.pending.find(path);
  if (parent === undefined || target === undefined) return ErrorCode.noNode;
  if (target.childCount > 0) return ErrorCode.notEmpty;
  const kind = ownerKind(target.owner);
  if ((kind !== 'container' && kind !== 'ttl') || target.isPending) return ErrorCode.badVersion;
  state.pending.delete(target, parent, context.zxid);
  return { type: OpCode.deleteContainer, path };
}
