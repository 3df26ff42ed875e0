import { type ByteReader, ErrorCode, JuteError, OpCode, Xid } from '@vivarium/jute';
import type { Instant } from '../ports/input.ts';
import type { Outbox } from '../ports/outbox.ts';
import type { Connection } from '../session/connection.ts';
import type { AuthId } from '../tree/acl.ts';
import { answerRead } from './reads.ts';
import { endReply, REPLY_ERR_AT, REPLY_HEADER_BYTES, startReply } from './reply.ts';
import type { ServerState } from './server-state.ts';
import { readSetWatches, restoreWatches } from './set-watches.ts';

/** Answers a request that needs no transaction. */
export function answerRequest(
  state: ServerState,
  connection: Connection,
  ids: readonly AuthId[],
  op: number,
  xid: number,
  reader: ByteReader,
  arrivedMs: number,
  at: Instant,
  outbox: Outbox,
): void {
  const writer = outbox.replyTo(connection.id);
  const zxid = state.tree.lastProcessedZxid;
  let start = writer.length;
  let err: number = ErrorCode.ok;
  try {
    if (op === OpCode.setWatches || op === OpCode.setWatches2) {
      restoreWatches(state, connection, readSetWatches(op, reader), writer);
      start = startReply(writer, xid, zxid, ErrorCode.ok);
    } else {
      // The reply to a ping always has the ping's reserved xid.
      start = startReply(writer, op === OpCode.ping ? Xid.ping : xid, zxid, ErrorCode.ok);
      err = answerRead(state, connection, ids, op, reader, writer);
    }
  } catch (error) {
    if (!(error instanceof JuteError)) throw error;
    err = ErrorCode.marshallingError;
    writer.length = start;
    startReply(writer, xid, zxid, err);
  }
  if (err !== ErrorCode.ok) {
    writer.putI32(start + REPLY_ERR_AT, err);
    writer.length = start + REPLY_HEADER_BYTES;
  }
  noteReply(state, connection, endReply(writer, start));
  const { monotonicMs } = at;
  state.statistics.reads.add(monotonicMs - arrivedMs);
  state.statistics.ops.add(op);
  connection.answer(op, xid, zxid, arrivedMs, monotonicMs);
}

/** Counts a reply and its size. */
export function noteReply(state: ServerState, connection: Connection, bytes: number): void {
  state.statistics.responded(bytes);
  connection.sent++;
}
