import {
  AddWatchMode,
  acl,
  type ByteReader,
  type ByteWriter,
  decodeText,
  ErrorCode,
  getEphemeralsRequest,
  nullableString,
  OpCode,
  Perms,
  WatcherType,
  whoAmIResponse,
} from '@vivarium/jute';
import type { Connection } from '../session/connection.ts';
import { type AuthId, maskAcl, userOf } from '../tree/acl.ts';
import { NO_NODE } from '../tree/data-tree.ts';
import { answerMultiRead, writeChildNames } from './multi-read.ts';
import { holdsNul, skipString } from './read-request.ts';
import { mayOn, type ServerState } from './server-state.ts';

const BLANK = 0x20;

/**
 * Answers one read: writes the body of the reply and returns `ok`. If it returns an error instead, the caller discards
 * what was written. Throws JuteError for a malformed body. Reads are the most frequent requests, so this allocates no
 * request object, and decodes the path into a string only to set a watch.
 */
export function answerRead(
  state: ServerState,
  connection: Connection,
  ids: readonly AuthId[],
  op: number,
  reader: ByteReader,
  writer: ByteWriter,
): ErrorCode {
  switch (op) {
    case OpCode.getData:
      return getData(state, connection, ids, reader, writer);
    case OpCode.exists:
      return exists(state, connection, ids, reader, writer);
    case OpCode.getChildren:
    case OpCode.getChildren2:
      return getChildren(state, connection, ids, op, reader, writer);
    case OpCode.ping:
      return ErrorCode.ok;
    case OpCode.getACL:
      return getAcl(state, ids, reader, writer);
    case OpCode.sync:
      nullableString.write(writer, reader.nullableString());
      return ErrorCode.ok;
    case OpCode.multiRead:
      return answerMultiRead(state, ids, reader, writer);
    case OpCode.checkWatches:
    case OpCode.removeWatches:
      return watches(state, connection, op, reader);
    case OpCode.addWatch:
      return addWatch(state, connection, reader, writer);
    case OpCode.getEphemerals:
      return getEphemerals(state, connection, reader, writer);
    case OpCode.getAllChildrenNumber:
      return getAllChildrenNumber(state, ids, reader, writer);
    case OpCode.whoAmI:
      whoAmIResponse.write(writer, {
        clientInfo: ids.map((held) => ({ authScheme: held.scheme, user: userOf(held) })),
      });
      return ErrorCode.ok;
  }
  throw new Error(`operation ${op} is not a read`);
}

function getData(
  state: ServerState,
  connection: Connection,
  ids: readonly AuthId[],
  reader: ByteReader,
  writer: ByteWriter,
): ErrorCode {
  const start = skipString(reader);
  const end = reader.offset;
  const watch = reader.bool();
  const { tree } = state;
  const node = tree.findBytes(reader.bytes, start, end);
  if (node === NO_NODE) return ErrorCode.noNode;
  if (!mayOn(state, node, Perms.read, ids)) return ErrorCode.noAuth;
  if (watch) state.watches.addData(tree.path(node), connection);
  tree.writeData(node, writer);
  tree.writeStat(node, writer);
  state.statistics.namespaces.read(reader.bytes, start, end, tree.dataLength(node));
  return ErrorCode.ok;
}

function exists(
  state: ServerState,
  connection: Connection,
  ids: readonly AuthId[],
  reader: ByteReader,
  writer: ByteWriter,
): ErrorCode {
  const start = skipString(reader);
  const end = reader.offset;
  const watch = reader.bool();
  const { tree } = state;
  const node = tree.findBytes(reader.bytes, start, end);
  if (node === NO_NODE) {
    if (holdsNul(reader.bytes, start, end)) return ErrorCode.badArguments;
    // Watch for the creation of the znode.
    if (watch) state.watches.addData(decodeText(reader.bytes, start, end), connection);
    return ErrorCode.noNode;
  }
  if (!mayOn(state, node, Perms.read, ids)) return ErrorCode.noAuth;
  if (watch) state.watches.addData(tree.path(node), connection);
  tree.writeStat(node, writer);
  state.statistics.namespaces.read(reader.bytes, start, end, 0);
  return ErrorCode.ok;
}

function getChildren(
  state: ServerState,
  connection: Connection,
  ids: readonly AuthId[],
  op: number,
  reader: ByteReader,
  writer: ByteWriter,
): ErrorCode {
  const start = skipString(reader);
  const end = reader.offset;
  const watch = reader.bool();
  const { tree } = state;
  const node = tree.findBytes(reader.bytes, start, end);
  if (node === NO_NODE) return ErrorCode.noNode;
  if (!mayOn(state, node, Perms.read, ids)) return ErrorCode.noAuth;
  if (watch) state.watches.addChild(tree.path(node), connection);
  state.statistics.namespaces.read(reader.bytes, start, end, writeChildNames(tree, node, writer));
  if (op === OpCode.getChildren2) tree.writeStat(node, writer);
  return ErrorCode.ok;
}

function getAcl(
  state: ServerState,
  ids: readonly AuthId[],
  reader: ByteReader,
  writer: ByteWriter,
): ErrorCode {
  const start = skipString(reader);
  const { tree } = state;
  const node = tree.findBytes(reader.bytes, start, reader.offset);
  if (node === NO_NODE) return ErrorCode.noNode;
  if (!mayOn(state, node, Perms.read | Perms.admin, ids)) return ErrorCode.noAuth;
  const entries = tree.acl(node);
  const shown = mayOn(state, node, Perms.admin, ids) ? entries : maskAcl(entries);
  writer.i32(shown.length);
  for (const entry of shown) acl.write(writer, entry);
  tree.writeStat(node, writer);
  return ErrorCode.ok;
}

function watches(state: ServerState, connection: Connection, op: number, reader: ByteReader): ErrorCode {
  const path = reader.nullableString();
  const type = reader.i32();
  if (!isWatcherType(type)) return ErrorCode.marshallingError;
  if (path === null) return ErrorCode.noWatcher;
  const found =
    op === OpCode.checkWatches
      ? state.watches.contains(path, type, connection)
      : state.watches.remove(path, type, connection);
  return found ? ErrorCode.ok : ErrorCode.noWatcher;
}

function isWatcherType(type: number): type is WatcherType {
  return type >= WatcherType.children && type <= WatcherType.persistentRecursive;
}

function addWatch(
  state: ServerState,
  connection: Connection,
  reader: ByteReader,
  writer: ByteWriter,
): ErrorCode {
  const path = reader.nullableString();
  const mode = reader.i32();
  if (mode !== AddWatchMode.persistent && mode !== AddWatchMode.persistentRecursive)
    return ErrorCode.marshallingError;
  // Apache accepts a watch on a null path, which never fires.
  if (path !== null && mode === AddWatchMode.persistent) state.watches.addPersistent(path, connection);
  else if (path !== null) state.watches.addRecursive(path, connection);
  // The reply body is an ErrorResponse even on success; the Java client requires these four bytes.
  writer.i32(ErrorCode.ok);
  return ErrorCode.ok;
}

function getEphemerals(
  state: ServerState,
  connection: Connection,
  reader: ByteReader,
  writer: ByteWriter,
): ErrorCode {
  const { prefixPath } = getEphemeralsRequest.read(reader);
  const { session } = connection;
  if (session === null) throw new Error('a request was taken from a connection without a session');
  const prefix = matchesAll(prefixPath) ? '' : prefixPath;
  const paths = state.tree.ephemeralsOf(session.id).filter((path) => path.startsWith(prefix));
  writer.i32(paths.length);
  for (const path of paths) writer.string(path);
  return ErrorCode.ok;
}

/** True if the prefix is empty or "/" after trimming characters up to U+0020, like Java's `trim`. */
function matchesAll(prefix: string): boolean {
  let start = 0;
  let end = prefix.length;
  while (start < end && prefix.charCodeAt(start) <= BLANK) start++;
  while (end > start && prefix.charCodeAt(end - 1) <= BLANK) end--;
  return start === end || (end === start + 1 && prefix[start] === '/');
}

function getAllChildrenNumber(
  state: ServerState,
  ids: readonly AuthId[],
  reader: ByteReader,
  writer: ByteWriter,
): ErrorCode {
  const start = skipString(reader);
  const node = state.tree.findBytes(reader.bytes, start, reader.offset);
  if (node === NO_NODE) return ErrorCode.noNode;
  if (!mayOn(state, node, Perms.read, ids)) return ErrorCode.noAuth;
  writer.i32(state.tree.countDescendants(node));
  return ErrorCode.ok;
}
