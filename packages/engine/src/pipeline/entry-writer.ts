import { type ByteWriter, ErrorCode, OpCode, type TxnHeader } from '@vivarium/jute';
import type { Session } from '../session/session.ts';
import { type TxnBody, writeTxn } from '../tree/txn.ts';

const NO_SESSION_BYTES = new Uint8Array(8);

/** Appends a log entry: TxnHeader and transaction. */
export function writeEntry(
  writer: ByteWriter,
  header: TxnHeader,
  session: Session | null,
  body: TxnBody,
): void {
  writer.raw(session === null ? NO_SESSION_BYTES : session.idBytes);
  writer.i32(header.cxid);
  writer.i64(header.zxid);
  writer.i64(header.timeMs);
  writer.i32(header.type);
  writeTxn(writer, body);
}

export function errorBody(err: number): TxnBody {
  return { type: OpCode.error, err };
}

/** Returns a short replacement for a transaction that is too large for other members to read. */
export function shortened(body: TxnBody): TxnBody {
  // Omit the list of paths. A closeSession without that list deletes all ephemerals of the session, and at this point
  // in the log those are exactly the listed znodes.
  if (body.type === OpCode.closeSession) return { type: body.type, paths2Delete: null };
  return errorBody(ErrorCode.marshallingError);
}
