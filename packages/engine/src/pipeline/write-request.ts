import { type ByteReader, OpCode, reconfigRequest } from '@vivarium/jute';
import type { ReconfigRequest } from '../quorum/plan-reconfiguration.ts';
import type { RequestedAcl } from '../tree/acl.ts';
import type { PathState } from './path-state.ts';
import type { PendingChanges } from './pending-changes.ts';
import { readAcl } from './read-acl.ts';
import { readMulti } from './read-multi.ts';

type CreateOp =
  | typeof OpCode.create
  | typeof OpCode.create2
  | typeof OpCode.createContainer
  | typeof OpCode.createTTL;

export interface CreateWrite {
  readonly type: CreateOp;
  /** The requested path; for a sequential node, the part before the number. */
  readonly target: PathState;
  readonly data: Uint8Array | null;
  readonly acl: readonly RequestedAcl[];
  readonly flags: number;
  /** TTL of the new znode; -1 for every operation except createTTL. */
  readonly ttlMs: number;
}

/** An operation that a multi may contain. */
export type OneWrite =
  | CreateWrite
  | { readonly type: typeof OpCode.delete; readonly target: PathState; readonly version: number }
  | {
      readonly type: typeof OpCode.setData;
      readonly target: PathState;
      readonly data: Uint8Array | null;
      readonly version: number;
    }
  | { readonly type: typeof OpCode.check; readonly target: PathState; readonly version: number };

export type WriteRequest =
  | OneWrite
  | {
      readonly type: typeof OpCode.setACL;
      readonly path: string;
      readonly acl: readonly RequestedAcl[];
      readonly version: number;
    }
  | { readonly type: typeof OpCode.multi; readonly ops: readonly OneWrite[] }
  | ({ readonly type: typeof OpCode.reconfig } & ReconfigRequest)
  | { readonly type: typeof OpCode.closeSession }
  | { readonly type: typeof OpCode.deleteContainer; readonly path: string };

/** The TTL that Apache passes for operations that cannot have one. */
const NO_TTL = -1;

/** Parses the body of a write request. Znode data is a view of the reader's bytes, not a copy. Throws JuteError. */
export function readWrite(op: number, reader: ByteReader, pending: PendingChanges): WriteRequest {
  switch (op) {
    case OpCode.setACL:
      return { type: op, path: reader.string(), acl: readAcl(reader), version: reader.i32() };
    case OpCode.multi:
      return { type: op, ops: readMulti(reader, pending) };
    case OpCode.reconfig:
      return { type: op, ...reconfigRequest.read(reader) };
    case OpCode.closeSession:
      return { type: op };
  }
  return readOneWrite(op, reader, pending);
}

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
