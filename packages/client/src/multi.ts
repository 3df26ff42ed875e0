import {
  type Acl,
  type Codec,
  CreateMode,
  checkVersionRequest,
  create2Response,
  createRequest,
  createResponse,
  createTtlRequest,
  deleteRequest,
  ErrorCode,
  getChildrenResponse,
  getDataResponse,
  JuteError,
  multiHeader,
  OpCode,
  type Stat,
  setDataRequest,
  statResponse,
  watchedRequest,
} from '@vivarium/jute';
import type { CallShape } from './call.ts';
import { withChroot } from './connect-string.ts';

/** One operation of a multi or multiRead, in its wire format. */
export interface WireOp {
  readonly op: number;
  readonly path: string;
  readonly body: unknown;
}

/** One result of a multi or multiRead, in its wire format. */
export type WireResult =
  | { readonly op: typeof OpCode.error; readonly err: number }
  | { readonly op: number; readonly err: 0; readonly body: unknown };

const BODY: Readonly<Record<number, Codec<unknown>>> = {
  [OpCode.create]: createRequest,
  [OpCode.create2]: createRequest,
  [OpCode.createContainer]: createRequest,
  [OpCode.createTTL]: createTtlRequest,
  [OpCode.delete]: deleteRequest,
  [OpCode.setData]: setDataRequest,
  [OpCode.check]: checkVersionRequest,
  [OpCode.getData]: watchedRequest,
  [OpCode.getChildren]: watchedRequest,
};

const RESULT: Readonly<Record<number, Codec<unknown> | null>> = {
  [OpCode.create]: createResponse,
  [OpCode.create2]: create2Response,
  [OpCode.createContainer]: create2Response,
  [OpCode.createTTL]: create2Response,
  [OpCode.delete]: null,
  [OpCode.setData]: statResponse,
  [OpCode.check]: null,
  [OpCode.getData]: getDataResponse,
  [OpCode.getChildren]: getChildrenResponse,
};

/** Encodes the operations of a multi: a header and a body for each, and then a final header with `done` set. */
export const multiRequest: Codec<readonly WireOp[]> = {
  name: 'MultiTransactionRecord',
  minBytes: 9,
  read() {
    throw new JuteError('malformed', 'a client reads no multi requests', 0);
  },
  write(writer, ops) {
    for (const { op, body } of ops) {
      multiHeader.write(writer, { type: op, done: false, err: -1 });
      (BODY[op] as Codec<unknown>).write(writer, body);
    }
    multiHeader.write(writer, { type: -1, done: true, err: -1 });
  },
};

/** Like `multiRequest`, but replaces `create2` with `create`, which all servers support but which returns no stat. */
export const plainMultiRequest: Codec<readonly WireOp[]> = {
  ...multiRequest,
  write(writer, ops) {
    const isCreate2 = ({ op }: WireOp) => op === OpCode.create2;
    multiRequest.write(
      writer,
      ops.map((each) => (isCreate2(each) ? { ...each, op: OpCode.create } : each)),
    );
  },
};

/**
 * Returns the op code in `ops` that needs the newest server version. Returns `OpCode.multi` if every server that
 * supports multi also supports all of `ops`.
 */
export function newestOp(ops: readonly WireOp[]): number {
  const has = (wanted: number) => ops.some(({ op }) => op === wanted);
  const recent = [OpCode.createTTL, OpCode.createContainer, OpCode.create2];
  return recent.find(has) ?? OpCode.multi;
}

const isRead = (op: number): boolean => op === OpCode.getData || op === OpCode.getChildren;

export const multiResponse: Codec<readonly WireResult[]> = {
  name: 'MultiResponse',
  minBytes: 9,
  read(reader) {
    const results: WireResult[] = [];
    for (;;) {
      const header = multiHeader.read(reader);
      if (header.done) return results;
      if (header.type === OpCode.error) {
        results.push({ op: OpCode.error, err: reader.i32() });
        continue;
      }
      // In a multiRead, ClickHouse Keeper keeps the type of a failed operation and sends no body.
      if (header.err !== ErrorCode.ok && isRead(header.type)) {
        results.push({ op: OpCode.error, err: header.err });
        continue;
      }
      const codec = RESULT[header.type];
      if (codec === undefined)
        throw new JuteError('malformed', `a multi result of type ${header.type}`, reader.offset);
      results.push({ op: header.type, err: 0, body: codec === null ? null : codec.read(reader) });
    }
  },
  write() {
    throw new JuteError('malformed', 'a client writes no multi responses', 0);
  },
};

export type CreateModeName = keyof typeof CreateMode;

export interface CreateOptions {
  /** Kind of node to create. Default: `persistent`. */
  readonly mode?: CreateModeName;
  /** ACL of the new node. Default: open to everyone. */
  readonly acl?: readonly Acl[];
  /**
   * A TTL node is deleted when it has no children and has not changed for this long. Required for the TTL modes,
   * invalid for other modes.
   */
  readonly ttlMs?: number;
}

/** Maximum TTL, which must fit in 40 bits. Source: Apache's EphemeralType.TTL. */
const LONGEST_TTL_MS = 0xff_ffff_ffff;

export const OPEN_ACL: readonly Acl[] = [{ perms: 31, scheme: 'world', id: 'anyone' }];

/** Data of a node. Text is sent as UTF-8; null creates a node without data. */
export type NodeData = Uint8Array | string | null;

const utf8 = new TextEncoder();

export function toBytes(data: NodeData): Uint8Array | null {
  return typeof data === 'string' ? utf8.encode(data) : data;
}

/** Returns true if the server appends a number to the name. */
export function isSequential(mode: CreateModeName = 'persistent'): boolean {
  return mode.includes('Sequential');
}

/**
 * Builds the create operation for the mode in `options`. Containers and TTL nodes need their own op code; the mode flag
 * alone is not enough.
 */
export function createOp(path: string, data: NodeData, options: CreateOptions): WireOp {
  const mode = options.mode ?? 'persistent';
  const flags = CreateMode[mode];
  if (flags === undefined) {
    throw new TypeError(`unknown mode ${mode}; choose one of ${Object.keys(CreateMode).join(', ')}`);
  }
  const body = { path, data: toBytes(data), acl: (options.acl ?? OPEN_ACL) as Acl[], flags };
  if (mode === 'container') return { op: OpCode.createContainer, path, body };
  if (mode === 'persistentWithTTL' || mode === 'persistentSequentialWithTTL') {
    if (options.ttlMs === undefined) throw new TypeError(`mode ${mode} requires ttlMs`);
    if (!(Number.isInteger(options.ttlMs) && options.ttlMs > 0 && options.ttlMs <= LONGEST_TTL_MS)) {
      throw new TypeError(`ttlMs must be an integer from 1 to ${LONGEST_TTL_MS}, not ${options.ttlMs}`);
    }
    return { op: OpCode.createTTL, path, body: { ...body, ttlMs: options.ttlMs } };
  }
  if (options.ttlMs !== undefined) throw new TypeError(`ttlMs applies only to TTL modes, not to ${mode}`);
  return { op: OpCode.create2, path, body };
}

/** Result of each operation of a committed multi. */
export type MultiResult =
  /** `stat` is null from older servers, which return a stat only for containers and TTL nodes. */
  | { readonly type: 'created'; readonly path: string; readonly stat: Stat | null }
  | { readonly type: 'dataSet'; readonly stat: Stat }
  | { readonly type: 'deleted' }
  | { readonly type: 'checked' };

export type MultiReadOp = { readonly type: 'getData' | 'getChildren'; readonly path: string };
export type MultiReadResult =
  | { readonly type: 'data'; readonly path: string; readonly data: Uint8Array | null; readonly stat: Stat }
  | { readonly type: 'children'; readonly path: string; readonly children: readonly string[] }
  | { readonly type: 'failed'; readonly path: string; readonly code: number };

export function multiResult(result: WireResult, strip: (path: string) => string): MultiResult {
  if (result.op === OpCode.delete) return { type: 'deleted' };
  if (result.op === OpCode.check) return { type: 'checked' };
  if (result.op === OpCode.setData) return { type: 'dataSet', stat: bodyOf<{ stat: Stat }>(result).stat };
  const { path, stat } = bodyOf<{ path: string; stat?: Stat }>(result);
  return { type: 'created', path: strip(path), stat: stat ?? null };
}

/** Builds one operation of a multiRead. `path` includes the chroot. */
export function readOp(op: number, path: string): WireOp {
  return { op, path, body: { path, watch: false } };
}

/** Returns the shape and the body of a multiRead. */
export function multiReadCall(ops: readonly MultiReadOp[], chroot: string) {
  const body = ops.map(({ type, path }) => readOp(OpCode[type], withChroot(chroot, path)));
  const shape: CallShape<MultiReadResult[]> = {
    op: OpCode.multiRead,
    bodyCodec: multiRequest,
    replyCodec: multiResponse,
    finish: (reply: readonly WireResult[]) =>
      reply.map((result, i) => multiReadResult(result, ops[i]?.path ?? '')),
  };
  return { shape, body };
}

function multiReadResult(result: WireResult, path: string): MultiReadResult {
  if (result.op === OpCode.getData) {
    const { data, stat } = bodyOf<{ data: Uint8Array | null; stat: Stat }>(result);
    return { type: 'data', path, data: data === null ? null : data.slice(), stat };
  }
  if (result.op === OpCode.getChildren) {
    return { type: 'children', path, children: bodyOf<{ children: string[] }>(result).children };
  }
  return { type: 'failed', path, code: result.err };
}

function bodyOf<T>(result: WireResult): T {
  return ('body' in result ? result.body : null) as T;
}

export function failureIn(results: readonly WireResult[]): number | null {
  const codes = results.map((result) => result.err);
  const at = codes.findIndex((code) => code !== ErrorCode.ok && code !== ErrorCode.runtimeInconsistency);
  if (at >= 0) return at;
  const other = codes.findIndex((code) => code !== ErrorCode.ok);
  return other < 0 ? null : other;
}
