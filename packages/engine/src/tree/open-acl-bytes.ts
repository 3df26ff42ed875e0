import { acl, type ByteReader, ByteWriter, vector } from '@vivarium/jute';
import { OPEN_ACL } from './acl.ts';

const encoded = new ByteWriter(64);
vector(acl).write(encoded, [...OPEN_ACL]);
export const OPEN_ACL_BYTES = encoded.copy();

/**
 * Skips the open ACL and returns true if the reader is at one. Nearly every create has this ACL, and comparing its
 * bytes is faster than decoding it.
 */
export function skipOpenAcl(reader: ByteReader): boolean {
  const { bytes, offset } = reader;
  const count = OPEN_ACL_BYTES.length;
  if (reader.remaining() < count) return false;
  for (let i = 0; i < count; i++) if (bytes[offset + i] !== OPEN_ACL_BYTES[i]) return false;
  reader.offset = offset + count;
  return true;
}
