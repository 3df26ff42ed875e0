const MODULUS = 65521;
/** Selects the first and the third byte of a word, each in a 16-bit lane. */
const LANES = 0x00ff00ff;
/** Words between two reductions: the largest n with `255 * n * (n + 1) / 2 < 2^16`, so that no lane overflows. */
const RUN_WORDS = 22;

/**
 * Returns the unsigned Adler-32 of bytes[start, end), continuing from `seed` (1 for a fresh sum). Source: RFC
 * 1950.
 */
export function adler32(bytes: Uint8Array, start = 0, end = bytes.length, seed = 1): number {
  return adler32OfView(new DataView(bytes.buffer, bytes.byteOffset, bytes.length), start, end, seed);
}

/** Like `adler32`, for callers that have a DataView. Reads a word at a time and adds two of its bytes per addition. */
export function adler32OfView(view: DataView, start: number, end: number, seed = 1): number {
  let a = seed & 0xffff;
  let b = seed >>> 16;
  let at = start;
  while (end - at >= 4) {
    const length = Math.min((end - at) & ~3, RUN_WORDS * 4);
    // The two sums of the algorithm, separately for each of the four positions in a word.
    let evenA = 0;
    let oddA = 0;
    let evenB = 0;
    let oddB = 0;
    for (const stop = at + length; at < stop; at += 4) {
      const word = view.getInt32(at, true);
      evenA = (evenA + (word & LANES)) | 0;
      oddA = (oddA + ((word >>> 8) & LANES)) | 0;
      evenB = (evenB + evenA) | 0;
      oddB = (oddB + oddA) | 0;
    }
    // A word counts four times in `b` for each word from it on, but its later bytes one, two and three times less.
    const less = (oddA & 0xffff) + 2 * (evenA >>> 16) + 3 * (oddA >>> 16);
    b = (b + length * a + 4 * (laneSum(evenB) + laneSum(oddB)) - less) % MODULUS;
    a = (a + laneSum(evenA) + laneSum(oddA)) % MODULUS;
  }
  for (; at < end; at++) {
    a = (a + view.getUint8(at)) % MODULUS;
    b = (b + a) % MODULUS;
  }
  return ((b << 16) | a) >>> 0;
}

function laneSum(lanes: number): number {
  return (lanes & 0xffff) + (lanes >>> 16);
}
