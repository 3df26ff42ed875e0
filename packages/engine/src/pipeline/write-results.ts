import { type ByteWriter, ErrorCode, OpCode, STAT_BYTES } from '@vivarium/jute';
import type { OpResult, TxnResult } from '../tree/apply-txn.ts';
import { type DataTree, NO_NODE } from '../tree/data-tree.ts';
import { writeErrorResult, writeMultiEnd, writeMultiHeader } from './multi-read.ts';

/** Writes the reply body of an applied transaction. Returns the error code for the reply header. */
export function writeResult(tree: DataTree, result: TxnResult, writer: ByteWriter, op: number): number {
  if (result.type === OpCode.multi) {
    // The reply header of a multi always reports success; each operation has its own result in the body.
    let statAt = 0;
    for (const op of result.ops ?? []) {
      writeOpResult(op, tree.multiStats.dataView, statAt, writer);
      if (op.node !== NO_NODE) statAt += STAT_BYTES;
    }
    writeMultiEnd(writer);
    return ErrorCode.ok;
  }
  if (result.err !== ErrorCode.ok) return result.err;
  switch (result.type) {
    case OpCode.create:
      writer.string(result.path as string);
      break;
    case OpCode.create2:
    case OpCode.createContainer:
    case OpCode.createTTL:
      writer.string(result.path as string);
      tree.writeStat(result.node, writer);
      break;
    case OpCode.reconfig:
      writer.buffer(tree.data(result.node));
      tree.writeStat(result.node, writer);
      break;
    case OpCode.setData:
    case OpCode.setACL:
      // A leader hand-over is requested as a reconfig but logged as setData. Send a reconfig reply, which includes the
      // configuration.
      if (op === OpCode.reconfig) writer.buffer(tree.data(result.node));
      tree.writeStat(result.node, writer);
      break;
  }
  return ErrorCode.ok;
}

function writeOpResult(result: OpResult, stats: DataView, statAt: number, writer: ByteWriter): void {
  switch (result.type) {
    case OpCode.error:
      writeErrorResult(writer, result.err);
      return;
    case OpCode.create:
      writeMultiHeader(writer, OpCode.create, false, ErrorCode.ok);
      writer.string(result.path as string);
      return;
    case OpCode.create2:
    case OpCode.createContainer:
    case OpCode.createTTL:
      writeMultiHeader(writer, OpCode.create2, false, ErrorCode.ok);
      writer.string(result.path as string);
      writer.rawFrom(stats, statAt, STAT_BYTES);
      return;
    case OpCode.setData:
      writeMultiHeader(writer, OpCode.setData, false, ErrorCode.ok);
      writer.rawFrom(stats, statAt, STAT_BYTES);
      return;
    default:
      writeMultiHeader(writer, result.type, false, ErrorCode.ok);
  }
}
