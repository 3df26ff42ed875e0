const SLICES = 8;
/** Slicing-by-8 lookup tables: table k holds the CRC contribution of a byte that is followed by k more bytes. */
const TABLES = Array.from({ length: SLICES }, () => new Int32Array(256));
const [T0, T1, T2, T3, T4, T5, T6, T7] = TABLES as unknown as readonly [
  Int32Array,
  Int32Array,
  Int32Array,
  Int32Array,
  Int32Array,
  Int32Array,
  Int32Array,
  Int32Array,
];
for (let n = 0; n < 256; n++) {
  let c = n;
  for (let bit = 0; bit < 8; bit++) c = c & 1 ? (c >>> 1) ^ 0xedb88320 : c >>> 1;
  T0[n] = c;
}
for (let n = 0; n < 256; n++) {
  let c = T0[n] as number;
  for (const table of TABLES.slice(1)) {
    c = (c >>> 8) ^ (T0[c & 0xff] as number);
    table[n] = c;
  }
}

/**
 * Returns the unsigned CRC-32 (IEEE) of bytes[start, end), continuing from `seed` (0 for a new checksum).
 *
 * Uses slicing-by-8: each step processes eight bytes with eight lookup tables. This is nearly twice as fast as
 * processing one byte at a time.
 */
export function crc32(bytes: Uint8Array, start = 0, end = bytes.length, seed = 0): number {
  let c = ~seed;
  let at = start;
  for (; at + SLICES <= end; at += SLICES) {
    c ^=
      (bytes[at] as number) |
      ((bytes[at + 1] as number) << 8) |
      ((bytes[at + 2] as number) << 16) |
      ((bytes[at + 3] as number) << 24);
    c =
      (T7[c & 0xff] as number) ^
      (T6[(c >>> 8) & 0xff] as number) ^
      (T5[(c >>> 16) & 0xff] as number) ^
      (T4[c >>> 24] as number) ^
      (T3[bytes[at + 4] as number] as number) ^
      (T2[bytes[at + 5] as number] as number) ^
      (T1[bytes[at + 6] as number] as number) ^
      (T0[bytes[at + 7] as number] as number);
  }
  for (; at < end; at++) c = (T0[(c ^ (bytes[at] as number)) & 0xff] as number) ^ (c >>> 8);
  return ~c >>> 0;
}
