import { type ByteReader, type ByteWriter, ErrorCode, OpCode, Perms } from '@vivarium/jute';
import { MULTI_READ_REPLY_BYTES_MAX } from '../ports/limits.ts';
import type { AuthId } from '../tree/acl.ts';
import { type DataTree, NO_NODE, type NodeId } from '../tree/data-tree.ts';
import { skipString } from './read-request.ts';
import { mayOn, type ServerState } from './server-state.ts';

/** Writes a MultiHeader. */
export function writeMultiHeader(writer: ByteWriter, type: number, done: boolean, err: number): void {
  writer.i32(type);
  writer.bool(done);
  writer.i32(err);
}

/** Writes the error of one operation in the reply to a multi or multiRead. */
export function writeErrorResult(writer: ByteWriter, err: number): void {
  writeMultiHeader(writer, OpCode.error, false, err);
  writer.i32(err);
}

/** Ends the reply to a multi or multiRead. */
export function writeMultiEnd(writer: ByteWriter): void {
  writeMultiHeader(writer, -1, true, -1);
}

/** Writes the list of a node's children. Returns the bytes of their names, without the length fields. */
export function writeChildNames(tree: DataTree, node: NodeId, writer: ByteWriter): number {
  const start = writer.length;
  tree.writeChildren(node, writer);
  return writer.length - start - 4 * (tree.numChildren(node) + 1);
}

/**
 * Reads the MultiHeader of a request. Returns the opcode of the next operation, or null if there are no more. Skips the
 * `err` field, which has no meaning in a request.
 */
export function readMultiHeader(reader: ByteReader): number | null {
  const type = reader.i32();
  const done = reader.bool();
  reader.i32();
  return done ? null : type;
}

/**
 * Answers the getData and getChildren operations of a multiRead. Each operation succeeds or fails separately. The watch
 * flag is ignored, as in Apache. The whole request fails if it contains any other operation, or if the reply exceeds
 * `MULTI_READ_REPLY_BYTES_MAX` or a configured limit.
 */
export function answerMultiRead(
  state: ServerState,
  ids: readonly AuthId[],
  reader: ByteReader,
  writer: ByteWriter,
): ErrorCode {
  const { tree } = state;
  const { namespaces } = state.statistics;
  const limit = writer.length + MULTI_READ_REPLY_BYTES_MAX;
  let opsLeft = state.config.multiReadMaxOps || Infinity;
  let bytesLeft = state.config.multiReadMaxBytes || Infinity;
  for (let type = readMultiHeader(reader); type !== null; type = readMultiHeader(reader)) {
    if (type !== OpCode.getData && type !== OpCode.getChildren) return ErrorCode.marshallingError;
    if (--opsLeft < 0) return ErrorCode.badArguments;
    const start = skipString(reader);
    if (writer.length > limit) return ErrorCode.marshallingError;
    const end = reader.offset;
    const node = tree.findBytes(reader.bytes, start, end);
    reader.bool();
    if (node === NO_NODE) {
      writeErrorResult(writer, ErrorCode.noNode);
    } else if (!mayOn(state, node, Perms.read, ids)) {
      writeErrorResult(writer, ErrorCode.noAuth);
    } else {
      writeMultiHeader(writer, type, false, 0);
      let bytes: number;
      if (type === OpCode.getData) {
        tree.writeData(node, writer);
        tree.writeStat(node, writer);
        bytes = tree.dataLength(node);
      } else {
        bytes = writeChildNames(tree, node, writer);
        // Apache also counts the length field of each name.
        bytesLeft -= 4 * tree.numChildren(node);
      }
      namespaces.read(reader.bytes, start, end, bytes);
      bytesLeft -= Math.max(0, bytes);
      if (bytesLeft < 0) return ErrorCode.badArguments;
    }
  }
  writeMultiEnd(writer);
  return ErrorCode.ok;
}
