import { type ByteReader, OpCode } from '@vivarium/jute';
import type { PendingChanges } from './pending-changes.ts';
import { readAcl } from './read-acl.ts';
import type { OneWrite } from './write-request.ts';

/** The TTL that Apache passes for operations that cannot have one. */
const NO_TTL = -1;

/** Parses a write that may also be part of a multi. */
export function readOneWrite(op: number, reader: ByteReader, pending: PendingChanges): OneWrite {
  switch (op) {
    case OpCode.setData: {
      const target = pending.read(reader);
      const data = reader.buffer();
      return { type: op, target, data, version: reader.i32() };
    }
    case OpCode.create:
    case OpCode.create2:
    case OpCode.createContainer: {
      const target = pending.read(reader);
      const data = reader.buffer();
      const acl = readAcl(reader);
      return { type: op, target, data, acl, flags: reader.i32(), ttlMs: NO_TTL };
    }
    case OpCode.createTTL: {
      const target = pending.read(reader);
      const data = reader.buffer();
      const acl = readAcl(reader);
      return { type: op, target, data, acl, flags: reader.i32(), ttlMs: reader.i64() };
    }
    case OpCode.delete: {
      const target = pending.read(reader);
      return { type: op, target, version: reader.i32() };
    }
    case OpCode.check: {
      const target = pending.read(reader);
      return { type: op, target, version: reader.i32() };
    }
  }
  throw new Error(`operation ${op} is not a write`);
}
