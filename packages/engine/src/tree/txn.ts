import {
  type Acl,
  acl,
  type ByteReader,
  type ByteWriter,
  type CreateContainerTxn,
  type CreateTtlTxn,
  type CreateTxn,
  checkVersionTxn,
  closeSessionTxn,
  createContainerTxn,
  createSessionTxn,
  createTtlTxn,
  type DeleteTxn,
  deleteTxn,
  errorTxn,
  JuteError,
  OpCode,
  type SetAclTxn,
  type SetDataTxn,
  setAclTxn,
  setDataTxn,
  type TxnHeader,
  type TypeOf,
  txnDigest,
  txnHeader,
  vector,
} from '@vivarium/jute';
import { OPEN_ACL } from './acl.ts';
import type { NodeId } from './node-id.ts';
import { OPEN_ACL_BYTES, skipOpenAcl } from './open-acl-bytes.ts';

// Body of a transaction, by the type in its header. Source: Apache's SerializeUtils.

const aclVector = vector(acl);
const DIGEST_BYTES = 12;
const DIGEST_VERSION = 2;

// `parent` and `node` are what the check of a write found in the tree, so that applying it needs no second lookup. They
// are never logged or sent, and are NO_NODE for a znode that a pending transaction was still to create.
type BelowParent = { readonly parent?: NodeId };
type CreateBody = CreateTxn & BelowParent & { readonly type: typeof OpCode.create | typeof OpCode.create2 };
type CreateContainerBody = CreateContainerTxn &
  BelowParent & { readonly type: typeof OpCode.createContainer };
type CreateTtlBody = CreateTtlTxn & BelowParent & { readonly type: typeof OpCode.createTTL };
type DeleteBody = DeleteTxn & {
  readonly type: typeof OpCode.delete | typeof OpCode.deleteContainer;
};
type SetDataBody = SetDataTxn & {
  readonly type: typeof OpCode.setData | typeof OpCode.reconfig;
  readonly node?: NodeId;
};
type SetAclBody = SetAclTxn & { readonly type: typeof OpCode.setACL };
type CheckBody = TypeOf<typeof checkVersionTxn> & { readonly type: typeof OpCode.check };
export type ErrorBody = TypeOf<typeof errorTxn> & { readonly type: typeof OpCode.error };
type CreateSessionBody = TypeOf<typeof createSessionTxn> & {
  readonly type: typeof OpCode.createSession;
};
export interface CloseSessionTxnBody {
  readonly type: typeof OpCode.closeSession;
  /** Ephemerals to delete. Null in logs written before 3.6; all of the session's ephemerals are then deleted. */
  readonly paths2Delete: readonly string[] | null;
}
export interface MultiBody {
  readonly type: typeof OpCode.multi;
  readonly ops: readonly SubBody[];
}

/** One operation of a multi. setACL occurs only in logs; clients cannot send it in a multi. */
export type SubBody =
  | CreateBody
  | CreateContainerBody
  | CreateTtlBody
  | DeleteBody
  | SetDataBody
  | SetAclBody
  | CheckBody
  | ErrorBody;
export type TxnBody = SubBody | MultiBody | CreateSessionBody | CloseSessionTxnBody;

type TxnDigest = TypeOf<typeof txnDigest>;

/** A complete log entry or proposal. */
export interface TxnEntry {
  readonly header: TxnHeader;
  readonly body: TxnBody;
  readonly digest: TxnDigest | null;
}

/**
 * Reads a transaction's header, body and optional digest. Znode data in the result is a view of the reader's bytes, not
 * a copy.
 */
export function readEntry(reader: ByteReader): TxnEntry {
  const header = txnHeader.read(reader);
  const body = readTxn(reader, header.type);
  const digest = reader.remaining() >= DIGEST_BYTES ? txnDigest.read(reader) : null;
  return { header, body, digest };
}

/** Reads a transaction. Throws JuteError for a type that cannot be in a log. */
export function readTxn(reader: ByteReader, type: number): TxnBody {
  switch (type) {
    case OpCode.multi:
      return readMulti(reader);
    case OpCode.createSession:
      return { type, timeoutMs: createSessionTxn.read(reader).timeoutMs };
    case OpCode.closeSession:
      return { type, paths2Delete: readClosedPaths(reader) };
    default:
      return readSub(reader, type);
  }
}

function readSub(reader: ByteReader, type: number): SubBody {
  switch (type) {
    case OpCode.create:
    case OpCode.create2:
      return readCreate(reader, type);
    case OpCode.createContainer:
      return { type, ...createContainerTxn.read(reader) };
    case OpCode.createTTL:
      return { type, ...createTtlTxn.read(reader) };
    case OpCode.delete:
    case OpCode.deleteContainer:
      return { type, path: deleteTxn.read(reader).path };
    case OpCode.setData:
    case OpCode.reconfig:
      return { type, path: reader.string(), data: reader.buffer(), version: reader.i32() };
    case OpCode.setACL:
      return { type, ...setAclTxn.read(reader) };
    case OpCode.check:
      return { type, ...checkVersionTxn.read(reader) };
    case OpCode.error:
      return { type, err: errorTxn.read(reader).err };
    default:
      throw new JuteError('malformed', `transaction type ${type}`, reader.offset);
  }
}

/**
 * Reads a create transaction. Logs before 3.4 lack the last field, the parent's cversion. They have no digest either,
 * so the field is missing exactly when no bytes remain.
 */
function readCreate(reader: ByteReader, type: CreateBody['type']): CreateBody {
  const path = reader.string();
  const data = reader.buffer();
  const list = skipOpenAcl(reader) ? (OPEN_ACL as Acl[]) : aclVector.read(reader);
  const ephemeral = reader.bool();
  const parentCVersion = reader.remaining() === 0 ? -1 : reader.i32();
  return { type, path, data, acl: list, ephemeral, parentCVersion };
}

/**
 * Reads the paths of a closeSession transaction. Returns null if the transaction has no list of paths.
 *
 * If exactly 12 bytes remain and their first i32 is 2, they are a version 2 digest. They cannot be a list of two paths,
 * because two paths need more than the 8 bytes after the count.
 */
function readClosedPaths(reader: ByteReader): string[] | null {
  const left = reader.remaining();
  if (left === 0) return null;
  if (left === DIGEST_BYTES) {
    const first = reader.i32();
    reader.offset -= 4;
    if (first === DIGEST_VERSION) return null;
  }
  return closeSessionTxn.read(reader).paths2Delete;
}

function readMulti(reader: ByteReader): MultiBody {
  const count = reader.count(8);
  const ops: SubBody[] = [];
  for (let i = 0; i < count; i++) {
    const type = reader.i32();
    const length = reader.i32();
    if (length < 0) throw new JuteError('null', 'operation of a multi without bytes', reader.offset - 4);
    reader.require(length);
    const outerEnd = reader.end;
    reader.end = reader.offset + length;
    ops.push(readSub(reader, type));
    reader.offset = reader.end;
    reader.end = outerEnd;
  }
  return { type: OpCode.multi, ops };
}

/** Appends the body that follows a TxnHeader of its type. */
export function writeTxn(writer: ByteWriter, body: TxnBody): void {
  switch (body.type) {
    case OpCode.create:
    case OpCode.create2:
      writeCreate(writer, body);
      return;
    case OpCode.createContainer:
      createContainerTxn.write(writer, body);
      return;
    case OpCode.createTTL:
      createTtlTxn.write(writer, body);
      return;
    case OpCode.delete:
    case OpCode.deleteContainer:
      deleteTxn.write(writer, body);
      return;
    case OpCode.setData:
    case OpCode.reconfig:
      setDataTxn.write(writer, body);
      return;
    case OpCode.setACL:
      setAclTxn.write(writer, body);
      return;
    case OpCode.check:
      checkVersionTxn.write(writer, body);
      return;
    case OpCode.error:
      errorTxn.write(writer, body);
      return;
    case OpCode.createSession:
      createSessionTxn.write(writer, body);
      return;
    case OpCode.closeSession:
      writeClosedPaths(writer, body.paths2Delete);
      return;
    case OpCode.multi:
      writeMulti(writer, body);
  }
}

function writeCreate(writer: ByteWriter, body: CreateBody): void {
  writer.string(body.path);
  writer.buffer(body.data);
  if (body.acl === OPEN_ACL) writer.raw(OPEN_ACL_BYTES);
  else aclVector.write(writer, body.acl);
  writer.bool(body.ephemeral);
  writer.i32(body.parentCVersion);
}

function writeClosedPaths(writer: ByteWriter, paths: readonly string[] | null): void {
  if (paths === null) return;
  writer.i32(paths.length);
  for (const path of paths) writer.string(path);
}

function writeMulti(writer: ByteWriter, body: MultiBody): void {
  writer.i32(body.ops.length);
  for (const op of body.ops) {
    writer.i32(op.type);
    const lengthAt = writer.skipI32();
    writeTxn(writer, op);
    writer.putI32(lengthAt, writer.length - lengthAt - 4);
  }
}
