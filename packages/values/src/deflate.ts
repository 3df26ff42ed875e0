import { deflate, gzip, Inflate, Z_BUF_ERROR, type ZStream } from 'pako';
import { type Bytes, type DecodeFailure, isSame, joined, type Layer, OTHER } from './layer.ts';

/** A compression level for each value of FLEVEL in the zlib header. */
const LEVELS = [1, 5, 6, 9] as const;
/** Solr appends the unpacked size, and the size XOR this number (ZLibCompressor.java). */
const SOLR_MAGIC = 2_018_370_979;
const CHUNK_BYTES = 16_384;

export const isGzip = (bytes: Uint8Array): boolean => bytes[0] === 0x1f && bytes[1] === 0x8b;

/** Checks the header of RFC 1950: method 8, a window of up to 32 KiB, no dictionary, and a valid checksum. */
export function isZlib(bytes: Uint8Array): boolean {
  const cmf = bytes[0] ?? 0;
  const flags = bytes[1] ?? 0;
  return (cmf & 0x0f) === 8 && cmf >> 4 <= 7 && (flags & 0x20) === 0 && (cmf * 256 + flags) % 31 === 0;
}

export function openGzip(input: Bytes, bytesMax: number): Layer | DecodeFailure {
  const found = isGzip(input) ? inflated(input, bytesMax) : OTHER;
  if ('cause' in found) return found;
  return {
    output: found.output,
    encode: (content) => gzip(content),
    isReversible: () => found.rest.length === 0,
  };
}

/** Keeps the header, because Solr unpacks only values that begin with 78 01, and updates Solr's trailer. */
export function openZlib(input: Bytes, bytesMax: number): Layer | DecodeFailure {
  const found = isZlib(input) ? inflated(input, bytesMax) : OTHER;
  if ('cause' in found) return found;
  const { output, rest } = found;
  const [cmf = 0, flags = 0] = input;
  const options = { level: LEVELS[flags >> 6] ?? 6, windowBits: (cmf >> 4) + 8 };
  const isSolr = isSame(rest, solrTrailer(output));
  return {
    output,
    encode: (content) => joined([deflate(content, options), ...(isSolr ? [solrTrailer(content)] : [])]),
    isReversible: () => isSolr || rest.length === 0,
  };
}

function solrTrailer({ length }: Uint8Array): Bytes {
  const view = new DataView(new ArrayBuffer(8));
  view.setInt32(0, length);
  view.setInt32(4, length ^ SOLR_MAGIC);
  return new Uint8Array(view.buffer);
}

/** Unpacks gzip or zlib. `rest` is what follows the stream. */
function inflated(
  input: Bytes,
  bytesMax: number,
): { readonly output: Bytes; readonly rest: Bytes } | DecodeFailure {
  const inflate = new Inflate({ chunkSize: CHUNK_BYTES });
  const pieces: Uint8Array[] = [];
  let length = 0;
  let stream: ZStream | undefined;
  inflate.onStart = (started) => {
    stream = started;
  };
  inflate.onData = (piece) => {
    pieces.push(piece.subarray(0, bytesMax - length));
    length += piece.length;
    // Only an exception stops pako within one input.
    if (length > bytesMax) throw new RangeError('too large');
  };
  try {
    inflate.push(input, true);
  } catch (error) {
    if (length <= bytesMax) throw error;
    return { cause: 'large', start: joined(pieces) };
  }
  if (inflate.err === Z_BUF_ERROR) return { cause: 'cut' };
  if (inflate.err !== 0) return { cause: 'damaged', detail: inflate.msg };
  return { output: joined(pieces), rest: input.subarray(stream?.next_in ?? input.length) };
}
