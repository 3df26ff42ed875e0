/**
 * Returns the length-delimited fields (strings and nested messages) of a protobuf message by field number; null if the
 * data are not valid protobuf.
 */
export function protobufFields(data: Uint8Array): ReadonlyMap<number, Buffer> | null {
  const bytes = Buffer.from(data);
  const fields = new Map<number, Buffer>();
  let at = 0;
  const varint = (): number => {
    let value = 0;
    for (let shift = 0; ; shift += 7) {
      const byte = bytes[at];
      if (byte === undefined || shift > 63) return Number.NaN;
      at += 1;
      value += (byte & 0x7f) * 2 ** shift;
      if (byte < 0x80) return value;
    }
  };
  while (at < bytes.length) {
    const tag = varint();
    const type = tag % 8;
    if (type === 0) {
      if (Number.isNaN(varint())) return null;
    } else if (type === 2) {
      const length = varint();
      if (!(at + length <= bytes.length)) return null;
      fields.set(Math.floor(tag / 8), bytes.subarray(at, at + length));
      at += length;
    } else if (type === 1 || type === 5) {
      // Skip fixed64 and fixed32.
      at += type === 1 ? 8 : 4;
      if (at > bytes.length) return null;
    } else return null;
  }
  return fields;
}
