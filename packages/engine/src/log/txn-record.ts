import { adler32OfView, ByteReader, type ByteWriter, type Zxid } from '@vivarium/jute';

/** 'B', the byte after each complete record. */
export const END_OF_RECORD = 0x42;
/** Bytes around an entry: checksum i64, length i32, end mark. */
export const RECORD_OVERHEAD_BYTES = 13;

/** Bytes before an entry: checksum i64, length i32. */
const HEAD_BYTES = 12;

/**
 * Appends the first `length` bytes of `entry` (TxnHeader, txn, optional digest) as a record of the transaction log.
 * Source: Apache's FileTxnLog.
 */
export function appendRecord(writer: ByteWriter, entry: Uint8Array, length = entry.length): void {
  const entryAt = startRecord(writer);
  writer.rawFirst(entry, length);
  endRecord(writer, entryAt);
}

/** Reserves space for the head of a record. Returns the offset at which to write the entry. */
export function startRecord(writer: ByteWriter): number {
  writer.reserve(HEAD_BYTES);
  writer.length += HEAD_BYTES;
  return writer.length;
}

/** Completes the record of the entry written since `startRecord`. */
export function endRecord(writer: ByteWriter, entryAt: number): void {
  const start = entryAt - HEAD_BYTES;
  const end = writer.length;
  writer.putI32(start, 0);
  writer.putI32(start + 4, adler32OfView(writer.dataView, entryAt, end));
  writer.putI32(start + 8, end - entryAt);
  writer.u8(END_OF_RECORD);
}

/** Offset of the zxid in a TxnHeader, after the session id and the cxid. */
const ZXID_OFFSET = 12;

/** Returns the zxid of an entry (header, txn, optional digest). */
export function zxidOfEntry(entry: Uint8Array): Zxid {
  return new ByteReader(entry, ZXID_OFFSET).i64() as Zxid;
}
