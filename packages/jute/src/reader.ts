import { JuteError } from './jute-error.ts';

const TWO_32 = 4294967296;
// ignoreBOM keeps a leading U+FEFF, which may be part of a znode's name.
const utf8 = new TextDecoder('utf-8', { ignoreBOM: true });
const EMPTY = new Uint8Array(0);
/** Up to this length, decoding ASCII in a loop is faster than TextDecoder. */
const SHORT_TEXT_BYTES = 48;
/** Reusable argument lists for `String.fromCharCode`, by length. */
const UNITS = Array.from({ length: SHORT_TEXT_BYTES + 1 }, (_, length) => Array.from({ length }, () => 0));
// Scratch buffer that combines two 32-bit words into one bigint. Using shifts and ORs would allocate three bigints.
const scratch = new DataView(new ArrayBuffer(8));

/** Decodes bytes[start, end) as UTF-8, with bad sequences as U+FFFD. */
export function decodeText(bytes: Uint8Array, start: number, end: number): string {
  const short = end - start <= SHORT_TEXT_BYTES ? shortAscii(bytes, start, end) : undefined;
  return short ?? utf8.decode(bytes.subarray(start, end));
}

/**
 * Decodes a short run of ASCII bytes; undefined if any byte is not ASCII. The string is made in one piece: V8 would
 * have to copy a concatenation before its characters could be read.
 */
function shortAscii(bytes: Uint8Array, start: number, end: number): string | undefined {
  const units = UNITS[end - start] as number[];
  for (let i = 0; i < units.length; i++) {
    const byte = bytes[start + i] as number;
    if (byte > 0x7f) return undefined;
    units[i] = byte;
  }
  return String.fromCharCode.apply(null, units);
}

/**
 * Reads Jute values (big-endian, two's complement) from a byte array.
 *
 * Buffers are returned as views of the underlying array, so copy a buffer if you need it after the array is reused.
 * Every length is checked against the remaining bytes before anything is allocated.
 */
export class ByteReader {
  bytes: Uint8Array;
  offset: number;
  end: number;

  constructor(bytes: Uint8Array = EMPTY, offset = 0, end = bytes.length) {
    this.bytes = bytes;
    this.offset = offset;
    this.end = end;
  }

  /** Points this reader at other bytes, so that a hot loop need not create a new reader for each frame. */
  reset(bytes: Uint8Array, offset = 0, end = bytes.length): this {
    this.bytes = bytes;
    this.offset = offset;
    this.end = end;
    return this;
  }

  remaining(): number {
    return this.end - this.offset;
  }

  /** Throws unless at least `count` bytes remain. */
  require(count: number): void {
    if (count > this.end - this.offset) {
      throw new JuteError('truncated', `${count} bytes needed, ${this.end - this.offset} left`, this.offset);
    }
  }

  u8(): number {
    this.require(1);
    return this.bytes[this.offset++] as number;
  }

  bool(): boolean {
    return this.u8() !== 0;
  }

  i32(): number {
    this.require(4);
    const b = this.bytes;
    const o = this.offset;
    this.offset = o + 4;
    return (
      ((b[o] as number) << 24) |
      ((b[o + 1] as number) << 16) |
      ((b[o + 2] as number) << 8) |
      (b[o + 3] as number)
    );
  }

  /**
   * Reads a 64-bit value as a number. Exact within +-2^53, which is enough for zxids, times and sizes but not
   * for session ids. Larger values are rounded to the nearest number, which keeps their order; 2^63-1 reads
   * as 2^63.
   */
  i64(): number {
    const high = this.i32();
    return high * TWO_32 + (this.i32() >>> 0);
  }

  /** Reads a 64-bit value exactly: session ids and ephemeral owners. */
  i64Big(): bigint {
    const high = this.i32();
    const low = this.i32();
    if (high === 0 && low === 0) return 0n;
    scratch.setInt32(0, high);
    scratch.setInt32(4, low);
    return scratch.getBigInt64(0);
  }

  /** Reads a length-prefixed buffer; null for length -1. The result is a view, not a copy. */
  buffer(): Uint8Array | null {
    const length = this.length();
    if (length === -1) return null;
    const start = this.offset;
    this.offset = start + length;
    return this.bytes.subarray(start, start + length);
  }

  /** Skips a length-prefixed buffer and leaves `offset` at its end. Returns its length, -1 for null. */
  skipBuffer(): number {
    const length = this.length();
    if (length > 0) this.offset += length;
    return length;
  }

  /**
   * Reads UTF-8 text, with bad sequences as U+FFFD. Throws for a null string (length -1), unlike
   * `nullableString`.
   */
  string(): string {
    const start = this.offset;
    const text = this.nullableString();
    if (text === null) throw new JuteError('null', 'string expected, null found', start);
    return text;
  }

  nullableString(): string | null {
    const length = this.length();
    if (length === -1) return null;
    const start = this.offset;
    this.offset = start + length;
    return decodeText(this.bytes, start, start + length);
  }

  /** Reads the count of a vector whose items take at least `minItemBytes` each; -1 means null. */
  count(minItemBytes: number): number {
    const start = this.offset;
    const count = this.i32();
    if (count < -1) throw new JuteError('length', `vector count ${count}`, start);
    if (count * minItemBytes > this.end - this.offset) {
      throw new JuteError('truncated', `${count} items cannot fit in ${this.end - this.offset} bytes`, start);
    }
    return count;
  }

  private length(): number {
    const start = this.offset;
    const length = this.i32();
    if (length < -1) throw new JuteError('length', `length ${length}`, start);
    if (length > this.end - this.offset) {
      throw new JuteError('truncated', `length ${length} with ${this.end - this.offset} bytes left`, start);
    }
    return length;
  }
}
