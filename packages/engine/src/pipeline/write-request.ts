import { type ByteReader, OpCode, reconfigRequest } from '@vivarium/jute';
import type { ReconfigRequest } from '../quorum/plan-reconfiguration.ts';
import type { RequestedAcl } from '../tree/acl.ts';
import type { KnownTexts } from './known-texts.ts';
import { readAcl } from './read-acl.ts';
import { readMulti } from './read-multi.ts';

type CreateOp =
  | typeof OpCode.create
  | typeof OpCode.create2
  | typeof OpCode.createContainer
  | typeof OpCode.createTTL;

export interface CreateWrite {
  readonly type: CreateOp;
  readonly path: string;
  readonly data: Uint8Array | null;
  readonly acl: readonly RequestedAcl[];
  readonly flags: number;
  /** TTL of the new znode; -1 for every operation except createTTL. */
  readonly ttlMs: number;
}

/** An operation that a multi may contain. */
export type OneWrite =
  | CreateWrite
  | { readonly type: typeof OpCode.delete; readonly path: string; readonly version: number }
  | {
      readonly type: typeof OpCode.setData;
      readonly path: string;
      readonly data: Uint8Array | null;
      readonly version: number;
    }
  | { readonly type: typeof OpCode.check; readonly path: string; readonly version: number };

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
export function readWrite(op: number, reader: ByteReader, texts: KnownTexts): WriteRequest {
  switch (op) {
    case OpCode.setACL:
      return { type: op, path: reader.string(), acl: readAcl(reader), version: reader.i32() };
    case OpCode.multi:
      return { type: op, ops: readMulti(reader, texts) };
    case OpCode.reconfig:
      return { type: op, ...reconfigRequest.read(reader) };
    case OpCode.closeSession:
      return { type: op };
  }
  return readOneWrite(op, reader, texts);
}

export function readOneWrite(op: number, reader: ByteReader, texts: KnownTexts): OneWrite {
  switch (op) {
    case OpCode.setData: {
      const path = texts.read(reader);
      const data = reader.buffer();
      return { type: op, path, data, version: reader.i32() };
    }
    case OpCode.create:
    case OpCode.create2:
    case OpCode.createContainer: {
      const path = reader.string();
      const data = reader.buffer();
      const acl = readAcl(reader);
      return { type: op, path, data, acl, flags: reader.i32(), ttlMs: NO_TTL };
    }
    case OpCode.createTTL: {
      const path = reader.string();
      const data = reader.buffer();
      const acl = readAcl(reader);
      return { type: op, path, data, acl, flags: reader.i32(), ttlMs: reader.i64() };
    }
    case OpCode.delete: {
      const path = texts.read(reader);
      return { type: op, path, version: reader.i32() };
    }
    case OpCode.check: {
      const path = texts.read(reader);
      return { type: op, path, version: reader.i32() };
    }
  }
  throw new Error(`operation ${op} is not a write`);
}
