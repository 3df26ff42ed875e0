import { type ByteReader, CreateMode, JuteError, OpCode } from '@vivarium/jute';
import { readMultiHeader } from './multi-read.ts';
import type { PendingChanges } from './pending-changes.ts';
import { readOneWrite } from './read-one-write.ts';
import type { CreateWrite, OneWrite } from './write-request.ts';

/**
 * Reads the operations of a multi. Throws JuteError for anything that fails the whole request, such as a read
 * operation. Source: Apache's MultiOperationRecord and Op, including their quirks.
 */
export function readMulti(reader: ByteReader, pending: PendingChanges): OneWrite[] {
  const ops: OneWrite[] = [];
  for (let type = readMultiHeader(reader); type !== null; type = readMultiHeader(reader)) {
    const start = reader.offset;
    switch (type) {
      case OpCode.create:
      case OpCode.create2:
      case OpCode.createContainer:
      case OpCode.createTTL:
        ops.push(retyped(readOneWrite(type, reader, pending) as CreateWrite));
        break;
      case OpCode.delete:
      case OpCode.setData:
      case OpCode.check:
        ops.push(readOneWrite(type, reader, pending));
        break;
      default:
        throw new JuteError('malformed', `operation ${type} in a multi`, start);
    }
  }
  return ops;
}

/** Changes the opcode of a create to match its flags, because inside a multi the flags determine the node's kind. */
function retyped(create: CreateWrite): CreateWrite {
  const { type, flags } = create;
  const isTtl = flags === CreateMode.persistentWithTTL || flags === CreateMode.persistentSequentialWithTTL;
  if (flags === CreateMode.container) return { ...create, type: OpCode.createContainer, ttlMs: -1 };
  if (type === OpCode.createTTL && !isTtl) return { ...create, type: OpCode.create, ttlMs: -1 };
  return create;
}

/**
 * Whether a create has a TTL mode in its flags but no TTL value. Such a create fails the whole multi. The operations
 * before it are still checked first.
 */
export function lacksTtl(write: OneWrite): boolean {
  if (
    write.type !== OpCode.create &&
    write.type !== OpCode.create2 &&
    write.type !== OpCode.createContainer
  ) {
    return false;
  }
  return (
    write.flags === CreateMode.persistentWithTTL || write.flags === CreateMode.persistentSequentialWithTTL
  );
}
