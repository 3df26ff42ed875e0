import { type ByteWriter, Xid, type Zxid } from '@vivarium/jute';

/** Offset of the error code in a reply frame. */
export const REPLY_ERR_AT = 16;
/** Size of the frame length and the ReplyHeader. */
export const REPLY_HEADER_BYTES = 20;
const TWO_32 = 4294967296;

/** Reserves the frame length and writes a ReplyHeader. Returns the offset of the frame. */
export function startReply(writer: ByteWriter, xid: number, zxid: number, err: number): number {
  writer.reserve(REPLY_HEADER_BYTES);
  const start = writer.length;
  writer.putI32(start + 4, xid);
  writer.putI32(start + 8, Math.floor(zxid / TWO_32));
  writer.putI32(start + 12, zxid);
  writer.putI32(start + 16, err);
  writer.length = start + REPLY_HEADER_BYTES;
  return start;
}

/** Writes the frame length and returns it. */
export function endReply(writer: ByteWriter, start: number): number {
  const bytes = writer.length - start - 4;
  writer.putI32(start, bytes);
  return bytes;
}

/** Writes a reply without a body. Returns the frame length. */
export function writeEmptyReply(writer: ByteWriter, xid: number, zxid: Zxid, err: number): number {
  return endReply(writer, startReply(writer, xid, zxid, err));
}

/**
 * Writes a WatcherEvent as a frame. `zxid` is the zxid of the write that triggered the event, or -1 if a setWatches
 * request triggered it.
 */
export function writeEvent(
  writer: ByteWriter,
  zxid: Zxid,
  type: number,
  state: number,
  path: string,
): number {
  const start = startReply(writer, Xid.notification, zxid, 0);
  writer.i32(type);
  writer.i32(state);
  writer.string(path);
  return endReply(writer, start);
}
