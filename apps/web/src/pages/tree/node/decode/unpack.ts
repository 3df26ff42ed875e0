/** Maximum size of decompressed data, in bytes. A small compressed value can expand to a very large one. */
export const UNPACKED_MAX = 4 * 1_048_576;

export interface Unpacked {
  readonly bytes: Uint8Array<ArrayBuffer>;
  /** Whether the data was truncated at `UNPACKED_MAX`. */
  readonly isCut: boolean;
}

export const isGzip = (bytes: Uint8Array): boolean => bytes[0] === 0x1f && bytes[1] === 0x8b;

/**
 * Detects zlib data, which Solr writes, by its header (RFC 1950): method 8, a window of up to 32 KiB, no dictionary,
 * and a valid header checksum.
 */
export const isZlib = ([cmf = 0, flags = 0]: Uint8Array): boolean =>
  (cmf & 0x0f) === 8 && cmf >> 4 <= 7 && (flags & 0x20) === 0 && (cmf * 256 + flags) % 31 === 0;

/** Decompresses gzip or zlib data, truncating it at `UNPACKED_MAX` bytes. Returns null for any other data. */
export async function unpack(packed: Uint8Array<ArrayBuffer>): Promise<Unpacked | null> {
  const format = isGzip(packed) ? 'gzip' : 'deflate';
  const reader = new Blob([packed]).stream().pipeThrough(new DecompressionStream(format)).getReader();
  const pieces: Uint8Array[] = [];
  let length = 0;
  try {
    while (length <= UNPACKED_MAX) {
      const { done, value } = await reader.read();
      if (done) return { bytes: joined(pieces, length), isCut: false };
      pieces.push(value);
      length += value.length;
    }
    await reader.cancel();
    return { bytes: joined(pieces, UNPACKED_MAX), isCut: true };
  } catch {
    return null;
  }
}

function joined(pieces: readonly Uint8Array[], length: number): Uint8Array<ArrayBuffer> {
  const whole = new Uint8Array(length);
  let at = 0;
  for (const piece of pieces) {
    whole.set(piece.subarray(0, length - at), at);
    at += Math.min(piece.length, length - at);
  }
  return whole;
}
