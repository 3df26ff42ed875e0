import { OpCode } from '@vivarium/jute';
import { badArguments, dataFault, pathFault, versionFault } from './arguments.ts';
import type { CallOptions, CallShape } from './call.ts';
import {
  type CreateModeName,
  type CreateOptions,
  createOp,
  failureIn,
  isSequential,
  type MultiResult,
  multiRequest,
  multiResponse,
  multiResult,
  type NodeData,
  newestOp,
  plainMultiRequest,
  toBytes,
  type WireOp,
  type WireResult,
} from './multi.ts';
import { CALL, NODE } from './option-names.ts';
import { readOptions } from './read-options.ts';
import { MultiError, type ZooKeeperError } from './zookeeper-error.ts';

const ANY_VERSION = -1;

/** The version that a node must have, alone or as an option. Default: any version. */
type ExpectedVersion = { readonly version?: number } | number;

function versionIn(form: string, expected: ExpectedVersion, stray: readonly unknown[]): number {
  const { version = ANY_VERSION } = readOptions(form, ['version'], expected, stray);
  return version;
}

/** Collects writes; `commit` sends them as one request. Each operation sees the effects of the ones before it. */
export class Transaction {
  private readonly ops: WireOp[] = [];
  private readonly paths: string[] = [];
  /** Error of the first operation with invalid arguments. */
  private fault: ZooKeeperError | null = null;
  private readonly server: (path: string) => string;
  private readonly call: <T>(shape: CallShape<T>, body: unknown, options: CallOptions) => Promise<T>;

  constructor(
    server: (path: string) => string,
    call: <T>(shape: CallShape<T>, body: unknown, options: CallOptions) => Promise<T>,
  ) {
    this.server = server;
    this.call = call;
  }

  create(
    path: string,
    data: NodeData = null,
    given: CreateOptions | CreateModeName = {},
    ...stray: []
  ): this {
    const options = readOptions('multi().create(path, data, options)', NODE, given, stray);
    return this.add(path, createOp(this.server(path), data, options), isSequential(options.mode));
  }

  /** Unlike `ZooKeeper.delete`, accepts "/" with a chroot and deletes the chroot node, as Apache's Java client does. */
  delete(path: string, expected: ExpectedVersion = {}, ...stray: []): this {
    const version = versionIn('multi().delete(path, options)', expected, stray);
    const server = this.server(path);
    return this.add(path, { op: OpCode.delete, path: server, body: { path: server, version } });
  }

  setData(path: string, data: NodeData, expected: ExpectedVersion = {}, ...stray: []): this {
    const version = versionIn('multi().setData(path, data, options)', expected, stray);
    const server = this.server(path);
    const body = { path: server, data: toBytes(data), version };
    return this.add(path, { op: OpCode.setData, path: server, body });
  }

  /**
   * Fails the transaction with BADVERSION unless the node has this version. Version -1 only checks that the node
   * exists, and fails with NONODE if it does not.
   */
  check(path: string, expected: ExpectedVersion = {}, ...stray: []): this {
    const version = versionIn('multi().check(path, options)', expected, stray);
    const server = this.server(path);
    return this.add(path, { op: OpCode.check, path: server, body: { path: server, version } });
  }

  /** Resolves to one result per operation. If any operation fails, none is applied and this rejects with MultiError. */
  commit(given: CallOptions = {}, ...stray: []): Promise<MultiResult[]> {
    const options = readOptions('multi().commit(options)', CALL, given, stray);
    if (this.fault !== null) return Promise.reject(this.fault);
    const paths = [...this.paths];
    const needs = newestOp(this.ops);
    const plain: CallShape<MultiResult[]> = {
      op: OpCode.multi,
      bodyCodec: plainMultiRequest,
      replyCodec: multiResponse,
      finish: (results: readonly WireResult[], strip) => {
        const failed = failureIn(results);
        if (failed === null) return results.map((result) => multiResult(result, strip));
        const codes = results.map((result) => result.err);
        throw new MultiError(codes, failed, paths[failed] ?? null);
      },
    };
    const shape = {
      ...plain,
      needs,
      bodyCodec: multiRequest,
      ...(needs === OpCode.create2 ? { older: plain } : {}),
    };
    return this.call(shape, [...this.ops], options);
  }

  private add(path: string, op: WireOp, sequential = false): this {
    const { version = ANY_VERSION, data = null } = op.body as {
      readonly version?: number;
      readonly data?: unknown;
    };
    const fault = pathFault(path, sequential) ?? versionFault(version) ?? dataFault(data);
    if (fault !== null) this.fault ??= badArguments(path, `${fault} See operation ${this.ops.length + 1}.`);
    this.ops.push(op);
    this.paths.push(path);
    return this;
  }
}
