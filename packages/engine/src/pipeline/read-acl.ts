import { type ByteReader, ByteWriter, i32, nullableString, record, vector } from '@vivarium/jute';
import { OPEN_ACL, type RequestedAcl } from '../tree/acl.ts';

const aclVector = vector(record('ACL', { perms: i32, scheme: nullableString, id: nullableString }));
const openAclBytes = encodeOpenAcl();

/**
 * Reads the ACL of a request. Fast path: the open ACL, which nearly every create sends, is recognized by its bytes
 * and returned as a shared array. Throws JuteError.
 */
export function readAcl(reader: ByteReader): readonly RequestedAcl[] {
  const { bytes, offset } = reader;
  const count = openAclBytes.length;
  if (reader.remaining() < count) return aclVector.read(reader);
  for (let i = 0; i < count; i++) if (bytes[offset + i] !== openAclBytes[i]) return aclVector.read(reader);
  reader.offset = offset + count;
  return OPEN_ACL;
}

function encodeOpenAcl(): Uint8Array {
  const writer = new ByteWriter(64);
  aclVector.write(writer, [...OPEN_ACL]);
  return writer.copy();
}
