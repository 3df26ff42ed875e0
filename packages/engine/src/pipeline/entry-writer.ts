import { type ByteWriter, ErrorCode, OpCode, type TxnHeader, txnHeader } from '@vivarium/jute';
import { type TxnBody, writeTxn } from '../tree/txn.ts';

/** Appends a log entry: TxnHeader and transaction. */
export function writeEntry(writer: ByteWriter, header: TxnHeader, body: TxnBody): void {
  txnHeader.write(writer, header);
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
