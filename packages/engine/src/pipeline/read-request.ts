import { type ByteReader, JuteError } from '@vivarium/jute';

/** Skips a string. Returns the offset of its first byte; its end is the reader's new offset. */
export function skipString(reader: ByteReader): number {
  const at = reader.offset;
  const length = reader.i32();
  if (length < 0) throw new JuteError(length === -1 ? 'null' : 'length', `string of length ${length}`, at);
  reader.require(length);
  const start = reader.offset;
  reader.offset = start + length;
  return start;
}

export function holdsNul(bytes: Uint8Array, start: number, end: number): boolean {
  for (let i = start; i < end; i++) if (bytes[i] === 0) return true;
  return false;
}
