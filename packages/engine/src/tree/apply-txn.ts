import { ErrorCode, OpCode, parentOf, type TxnHeader } from '@vivarium/jute';
import type { DataTree, NodeOrError } from './data-tree.ts';
import { NO_NODE, type NodeId } from './node-id.ts';
import { CONTAINER_OWNER, NO_OWNER, ttlOwner } from './owner-index.ts';
import type { TreeListener } from './tree-listener.ts';
import type { CloseSessionTxnBody, ErrorBody, MultiBody, SubBody, TxnBody } from './txn.ts';

/** Result of one operation, with the data for its reply. */
export interface OpResult {
  /** Opcode of the operation. In a failed multi, each operation has the type -1 (error). */
  readonly type: number;
  readonly err: number;
  readonly path: string | null;
  /** The created or changed node; otherwise NO_NODE. The reply to a single operation contains this node's Stat. */
  readonly node: NodeId;
}

export interface TxnResult extends OpResult {
  /** Results of the operations of a multi, in order. */
  readonly ops: readonly OpResult[] | null;
  /**
   * The Stat (68 bytes) of each node in `ops`. Each is copied right after its operation, because a later operation may
   * change the node again. Valid until the next multi is applied to this tree.
   */
  readonly stats: Uint8Array | null;
}

/**
 * Applies a committed transaction. All client writes reach the tree through this function. When a log is replayed over
 * a snapshot that already includes the transaction, the result can be NodeExists or NoNode. The caller should ignore
 * those errors. Source: Apache's DataTree.processTxn.
 */
export function applyTxn(
  tree: DataTree,
  header: TxnHeader,
  body: TxnBody,
  listener: TreeListener,
): TxnResult {
  const result = applyBody(tree, header, body, listener);
  // Update the zxid after applying, so that it never refers to a half-applied multi.
  if (header.zxid > tree.lastProcessedZxid) tree.lastProcessedZxid = header.zxid;
  return result;
}

function applyBody(tree: DataTree, header: TxnHeader, body: TxnBody, listener: TreeListener): TxnResult {
  switch (body.type) {
    case OpCode.multi:
      return applyMulti(tree, header, body, listener);
    case OpCode.createSession:
      return done(body.type, ErrorCode.ok, null, NO_NODE);
    case OpCode.closeSession:
      closeSession(tree, header, body, listener);
      return done(body.type, ErrorCode.ok, null, NO_NODE);
    default:
      return applyOp(tree, header, body, listener);
  }
}

function applyOp(tree: DataTree, header: TxnHeader, op: SubBody, listener: TreeListener): TxnResult {
  switch (op.type) {
    case OpCode.create:
    case OpCode.create2:
    case OpCode.createContainer:
    case OpCode.createTTL:
      return create(tree, header, op, listener);
    case OpCode.delete:
    case OpCode.deleteContainer:
      return done(op.type, tree.delete(op.path, header.zxid, listener), op.path, NO_NODE);
    case OpCode.setData:
    case OpCode.reconfig: {
      const node = tree.setData(op.path, op.data, op.version, header.zxid, header.timeMs, op.node);
      if (node >= 0) listener.dataChanged(op.path, node);
      return ended(op.type, node, op.path);
    }
    case OpCode.setACL:
      return ended(op.type, tree.setAcl(op.path, op.acl, op.version), op.path);
    case OpCode.check:
      return done(op.type, ErrorCode.ok, op.path, NO_NODE);
    case OpCode.error:
      return done(op.type, op.err, null, NO_NODE);
  }
}

type AnyCreate = Extract<SubBody, { parentCVersion: number }>;

function ownerOf(header: TxnHeader, op: AnyCreate): bigint {
  if (op.type === OpCode.createContainer) return CONTAINER_OWNER;
  if (op.type === OpCode.createTTL) return ttlOwner(op.ttlMs);
  return op.ephemeral ? header.sessionId : NO_OWNER;
}

function create(tree: DataTree, header: TxnHeader, op: AnyCreate, listener: TreeListener): TxnResult {
  const { path, data, acl, parentCVersion } = op;
  const owner = ownerOf(header, op);
  const node = tree.create(path, data, acl, owner, parentCVersion, header.zxid, header.timeMs, op.parent);
  if (node >= 0) listener.created(path, parentOf(path), node, tree.parent(node));
  return ended(op.type, node, path);
}

/** Deletes a session's ephemerals: first those listed in the transaction, in order, then any that remain. */
function closeSession(
  tree: DataTree,
  header: TxnHeader,
  body: CloseSessionTxnBody,
  listener: TreeListener,
): void {
  for (const path of body.paths2Delete ?? []) tree.delete(path, header.zxid, listener);
  tree.deleteEphemerals(header.sessionId, header.zxid, listener);
}

function applyMulti(tree: DataTree, header: TxnHeader, body: MultiBody, listener: TreeListener): TxnResult {
  const failed = body.ops.some((op) => op.type === OpCode.error);
  const ops: OpResult[] = [];
  const stats = tree.multiStats.reset();
  let err: number = ErrorCode.ok;
  let afterError = false;
  for (const op of body.ops) {
    if (op.type === OpCode.error) afterError = true;
    const applied = failed ? failedOp(op, afterError) : op;
    const result = applyOp(tree, header, applied, listener);
    if (result.node !== NO_NODE) tree.writeStat(result.node, stats);
    ops.push(result);
    if (err === ErrorCode.ok) err = result.err;
  }
  return { type: body.type, err, path: null, node: NO_NODE, ops, stats: stats.bytes };
}

/**
 * Returns the result of one operation of a failed multi. The operation that failed keeps its error. Earlier operations
 * get 0 (OK), and later ones get -2 (RuntimeInconsistency).
 */
function failedOp(op: SubBody, afterError: boolean): ErrorBody {
  if (op.type === OpCode.error) return op;
  return { type: OpCode.error, err: afterError ? ErrorCode.runtimeInconsistency : ErrorCode.ok };
}

function ended(type: number, node: NodeOrError, path: string): TxnResult {
  return node >= 0 ? done(type, ErrorCode.ok, path, node) : done(type, node, path, NO_NODE);
}

function done(type: number, err: number, path: string | null, node: NodeId): TxnResult {
  return { type, err, path, node, ops: null, stats: null };
}
