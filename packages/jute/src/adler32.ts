const MODULUS = 65521;
/**
 * Number of bytes to add between two modulo reductions. The second sum must stay below 2^31 to remain a fast small
 * integer, so this is the largest n with `255*n*(n+1)/2 + 65520*(n+1) < 2^31`, rounded down to whole loop steps.
 */
const RUN = 3840;

/**
 * Returns the unsigned Adler-32 of bytes[start, end), continuing from `seed` (1 for a fresh sum). Source: RFC
 * 1950.
 *
 * Eight bytes are added per step, weighted for the second sum. Adding them one by one takes about a third
 * longer, because each addition waits for the previous one.
 */
export function adler32(bytes: Uint8Array, start = 0, end = bytes.length, seed = 1): number {
  let a = seed & 0xffff;
  let b = seed >>> 16;
  let at = start;
  while (at < end) {
    const stop = Math.min(at + RUN, end);
    for (; at + 8 <= stop; at += 8) {
      const b0 = bytes[at] as number;
      const b1 = bytes[at + 1] as number;
      const b2 = bytes[at + 2] as number;
      const b3 = bytes[at + 3] as number;
      const b4 = bytes[at + 4] as number;
      const b5 = bytes[at + 5] as number;
      const b6 = bytes[at + 6] as number;
      const b7 = bytes[at + 7] as number;
      b = (b + a * 8 + b0 * 8 + b1 * 7 + b2 * 6 + b3 * 5 + b4 * 4 + b5 * 3 + b6 * 2 + b7) | 0;
      a = (a + b0 + b1 + b2 + b3 + b4 + b5 + b6 + b7) | 0;
    }
    for (; at < stop; at++) {
      a = (a + (bytes[at] as number)) | 0;
      b = (b + a) | 0;
    }
    a %= MODULUS;
    b %= MODULUS;
  }
  return ((b << 16) | a) >>> 0;
}
